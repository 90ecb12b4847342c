import { nodeName } from '../../base/network.ts';
import { showSettings } from '../../contract/upgrade.ts';
import { describeCopies } from '../../run/findings/copy-wording.ts';
import { describePromise } from '../../run/findings/promise.ts';
import { describeLatencies, describeMessages } from '../../run/findings/propagation-wording.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import type { ReportedOperation, ReportedOutcome } from '../data/operations.ts';
import { count, countNoun, date, duration, durationOfMs } from '../format.ts';
import { type Html, h } from '../html.ts';
import { doctorCommand } from '../shown-commands.ts';
import { systemPhrase } from './frame.ts';
import { details, type Fact, facts, section } from './parts.ts';

/** What the checker did. */
export function checkSection(
  run: RunFile,
  { check, stream, propagation }: VerdictFile,
  operations: readonly ReportedOperation[],
): Html {
  if (check === null) {
    return section('check', 'Check', h('p', null, 'The history was not checked.'));
  }
  return section(
    'check',
    'Check',
    facts([
      ['Result', check.verdict],
      describePromise(check).fact,
      ['Checked', `${count(check.operations)} operations on ${countNoun(check.partitions, 'key')}`],
      ...outcomeFacts(operations),
      ...propagationFacts(propagation),
      ...(check.durationMs === 0 ? [] : [['Took', durationOfMs(check.durationMs)] as const]),
      ...(check.exhausted === null ? [] : [['Ended early', check.exhausted] as const]),
      ...(stream === undefined ? [] : [['Check during the run', stream.detail] as const]),
    ]),
    doctorCommand(run) !== null &&
      operations.some(({ outcome }) => outcome === 'info') &&
      UNKNOWN_NOTE,
  );
}

const UNKNOWN_NOTE = h('p', { class: 'note' }, [
  'After an error with an unknown outcome, the check allows both: the write happened, or it did not. If your store ' +
    'certainly did nothing, throw the error with ',
  h('code', null, 'definite: true'),
  '. The check can then find more bugs.',
]);

function propagationFacts(propagation: VerdictFile['propagation']): Fact[] {
  if (propagation === undefined) return [];
  return [
    ['Messages', describeMessages(propagation)],
    ['Latency until all reads have an element', describeLatencies(propagation)],
  ];
}

/** How all operations ended. Those that failed had no effect, so there is nothing to check. */
function outcomeFacts(operations: readonly ReportedOperation[]): Fact[] {
  const ended = (outcome: ReportedOutcome) => operations.filter((op) => op.outcome === outcome);
  const isMismatch = ({ error }: ReportedOperation) => error === 'mismatch';
  const mismatches = ended('fail').filter(isMismatch).length;
  const parts = [
    `${count(ended('ok').length)} ok`,
    ...(mismatches === 0 ? [] : [`${count(mismatches)} cas that found another value`]),
    `${count(ended('info').length)} with an unknown outcome`,
  ];
  return [
    ['Of these', parts.join(', ')],
    ...errorFact('Unknown outcome after', ended('info')),
    ...errorFact(
      'Failed without effect, so not checked',
      ended('fail')
        .filter((op) => !isMismatch(op))
        // Only for reads does a timeout mean that nothing has changed.
        .map((op) => (op.error === 'timeout' ? { ...op, error: 'timeout (reads)' } : op)),
    ),
  ];
}

/** How often each error occurred, the most frequent first; nothing if there was none. */
function errorFact(title: string, operations: readonly ReportedOperation[]): Fact[] {
  const counts = new Map<string, number>();
  for (const { error } of operations) {
    const reason = error ?? 'no reason given';
    counts.set(reason, (counts.get(reason) ?? 0) + 1);
  }
  const sorted = [...counts].sort(([, a], [, b]) => b - a);
  if (sorted.length === 0) return [];
  return [[title, sorted.map(([reason, times]) => `${count(times)} ${reason}`).join(', ')]];
}

/** The settings that decide what happens in the run, and its versions. */
export function runSection(run: RunFile, verdict: VerdictFile, scenario: unknown): Html {
  const { config, versions } = run;
  return section(
    'options',
    'Options',
    facts([
      ['Run', h('code', null, run.runId)],
      ['Date', date(run.startedAt)],
      ['Seed', h('code', null, config.seed)],
      ['System', systemPhrase(run)],
      ['Nodes', config.nodes.map((node) => nodeName(node, config.system.nodeNames)).join(' ')],
      ...describeCopies(verdict.copies).map((phrase): Fact => ['Mounts', phrase]),
      ['Workload', config.workload],
      ...settingsFacts(config),
      ['Requested faults', config.faults.join(', ') || 'none'],
      ['Duration', durationText(verdict, config.durationMs)],
      [
        'Load',
        `${countNoun(config.concurrency, 'client')}, up to ${countNoun(config.peakRate ?? config.rate, 'operation')} a second, ${countNoun(config.keys, 'key')} at a time`,
      ],
      ...shortfallFact(verdict),
      [
        'Operation timeout',
        durationOfMs(config.fastOperationTimeoutMs ?? config.operationTimeoutMs),
      ],
      ...(config.system.evidence.includes('leader')
        ? [['Election timeout', durationOfMs(config.electionTimeoutMs)] as const]
        : []),
      ...(config.speed
        ? [
            [
              'Speed',
              `${config.speed}. The election timeout and the times that the store prints are on its fast clock`,
            ] as const,
          ]
        : []),
      ['Versions', `splitbrain ${versions.splitbrain}, Node ${versions.node}`],
    ]),
    details('Scenario (scenario.json)', h('pre', null, JSON.stringify(scenario ?? null, null, 2))),
    h(
      'p',
      { class: 'note' },
      "This page is a single file, so you can mail it or attach it to an issue. The run's folder also has the history, the verdict as JSON and what the nodes wrote.",
    ),
  );
}

/** Settings that the system explains come first, each with its meaning. */
function settingsFacts(config: RunFile['config']): Fact[] {
  const meanings = config.system.settingsNotes?.meanings ?? {};
  const entries = showSettings(config);
  const explained = entries.flatMap(([name, value]): Fact[] =>
    meanings[name] === undefined ? [] : [[`Setting: ${name}`, `${value} (${meanings[name]})`]],
  );
  const others = entries.filter(([name]) => meanings[name] === undefined);
  if (others.length === 0) return explained;
  const title = explained.length === 0 ? 'Settings' : 'Other settings';
  return [...explained, [title, others.map(([name, value]) => `${name}: ${value}`).join(', ')]];
}

function shortfallFact({ rateShortfall }: VerdictFile): Fact[] {
  return rateShortfall === null ? [] : [['Achieved rate', rateShortfall]];
}

/** In the simulator, a run of a minute takes a few seconds of real time. */
function durationText({ ending, wallDurationMs }: VerdictFile, durationMs: number): string {
  const recorded = ending.how === 'complete' ? '' : `, ${duration(ending.atNs)} recorded`;
  const real = wallDurationMs === null ? '' : `, in ${durationOfMs(wallDurationMs)} of real time`;
  return `${durationOfMs(durationMs)}${recorded}${real}`;
}
