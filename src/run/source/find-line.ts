import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { HistoryEvent } from '../../../checker/core/history/event.ts';
import { NS_PER_S } from '../../base/time.ts';
import { NODE_FILES } from '../../contract/node-files.ts';
import { type Culprit, SOURCE_FILE } from '../../contract/source-line.ts';
import type { Replay } from '../../contract/system.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import { conductRun } from '../conduct-run.ts';
import { FAILED_RESTART, UNCAUGHT, WRONG_ANSWER_KINDS } from '../findings/finding.ts';
import { makeClusterOptions } from '../orders.ts';
import type { PlannedRun } from '../plan/plan.ts';
import { RUN_FILES, writeJson, writeWhole } from '../records/folder.ts';
import { findLast, type RunRecords } from '../records/records.ts';
import type { VerdictFile } from '../records/results.ts';

/** How long a replay goes on after its culprit, so that the user can step beyond it. */
const AFTERMATH_NS = NS_PER_S;
/** A replay goes on to a later culprit only if that follows within this time. */
const MAX_TRACED_NS = 20 * NS_PER_S;

/** The records of a failed run. */
export interface FailedRecords extends Pick<RunRecords, 'history' | 'observations'> {
  readonly verdict: VerdictFile;
}

/**
 * Replays a failed run, and saves in its folder the source line behind its violation, and the lines
 * that sent the messages around it. Does nothing if the system cannot identify source lines. Never
 * throws, because no verdict depends on the result.
 */
export async function saveSourceLines(
  plan: PlannedRun,
  records: FailedRecords,
  folder: string,
  stop: StopSignal,
): Promise<void> {
  const { sourceDebugger } = plan.system;
  if (sourceDebugger === undefined || records.verdict.verdict !== 'violation') return;
  try {
    const culprits = listCulprits(records);
    // An outage has no culprit, but the messages at its end show what repeats.
    for (const [i, culprit] of (culprits.length > 0 ? culprits : [null]).entries()) {
      if (stop.stopped) return;
      const lastNs = findLastNs(records, culprits.slice(i));
      const replay = makeReplay(plan, records, culprit, stop, lastNs);
      const found = await sourceDebugger.findLines(culprit, lastNs + AFTERMATH_NS, replay);
      if (found === null) continue;
      if (i === 0 && found.senders.lines.length > 0) {
        writeWhole(
          join(folder, RUN_FILES.nodes, NODE_FILES.senders),
          JSON.stringify(found.senders),
        );
      }
      if (found.line !== null) return writeJson(join(folder, SOURCE_FILE), found.line);
    }
  } catch {
    // The report then shows no source lines.
  }
}

/** The last moment of a failure on the cluster's clock. A wrong answer may follow a broken rule. */
function findLastNs({ observations }: FailedRecords, culprits: readonly Culprit[]): number {
  const startNs = findLast(observations, 'start')?.traceNs ?? 0;
  const endNs = startNs + (findLast(observations, 'end')?.atNs ?? 0);
  const times = culprits.map((culprit) => (culprit.kind === 'exception' ? endNs : culprit.atNs));
  const [firstNs = endNs] = times;
  return times.findLast((atNs) => atNs <= firstNs + MAX_TRACED_NS) ?? firstNs;
}

/** What a violation can be blamed on, earliest first, because that is closest to the mistake. */
export function listCulprits({ verdict, observations }: FailedRecords): readonly Culprit[] {
  if (verdict.verdict !== 'violation') return [];
  const startNs = findLast(observations, 'start')?.traceNs ?? 0;
  const events = verdict.invariants?.findings[0]?.events ?? [];
  // The last event may only prove that an earlier one was wrong, like a vote after its election.
  const wrong = verdict.clues?.findLast(({ isWrong }) => isWrong);
  const sorted = events.toSorted((a, b) => a.time - b.time);
  const isWrong = ({ node, time }: (typeof events)[number]) =>
    node === wrong?.node && Math.abs(time - startNs - wrong.atNs) <= 1;
  const event = sorted.findLast(isWrong) ?? sorted.at(-1);
  const answerNs = findWrongAnswerNs(verdict);
  const sent = [
    ...(event ? [{ kind: 'message', atNs: event.time, event } as const] : []),
    ...(answerNs === undefined ? [] : [{ kind: 'answer', atNs: startNs + answerNs } as const]),
  ];
  const ended = findLast(observations, UNCAUGHT) ?? findLast(observations, FAILED_RESTART);
  return [
    ...sent.sort((a, b) => a.atNs - b.atNs),
    ...(ended ? [{ kind: 'exception', node: ended.node } as const] : []),
  ];
}

function findWrongAnswerNs({ check, findings = [], story = [] }: VerdictFile): number | undefined {
  const isWrong = findings.some(({ kind }) => WRONG_ANSWER_KINDS.some((other) => other === kind));
  const wrongLine = isWrong ? story.findLast((line) => line.isWrong === true) : undefined;
  return check?.counterexamples[0]?.atNs ?? wrongLine?.atNs;
}

/** Repeats a run in memory until shortly after its culprit, or after `lastNs` if that is later. */
export function makeReplay(
  { system, config, scenario }: PlannedRun,
  { history, observations }: FailedRecords,
  culprit: Culprit | null,
  signal: StopSignal = { stopped: false },
  lastNs = 0,
): Replay {
  const blamedNs =
    culprit === null || culprit.kind === 'exception' ? Number.POSITIVE_INFINITY : culprit.atNs;
  const untilNs = blamedNs - (findLast(observations, 'start')?.traceNs ?? 0);
  const summarize = (events: readonly HistoryEvent[]) =>
    events
      .filter(({ time = 0 }) => time <= untilNs)
      .map(({ time, process, type, value }) => JSON.stringify([time, process, type, value]));
  return async (makeCluster) => {
    const cluster = makeCluster({ ...makeClusterOptions(config, scenario), runId: 'replay' });
    const stop = {
      get stopped() {
        return signal.stopped || cluster.clock.nowNs() > Math.max(blamedNs, lastNs) + AFTERMATH_NS;
      },
    };
    const orders = { system, config, scenario, stop, onProgress: () => {} };
    return await conductRun(orders, cluster, {
      files: null,
      checkTraces: () => null,
      check: ({ events }) => isDeepStrictEqual(summarize(events), summarize(history)),
    });
  };
}
