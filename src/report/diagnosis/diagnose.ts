/** Builds the one diagnosis of a failed run or history. */

import { visible } from '../../../checker/core/history/visible.ts';
import type { WrongEvent } from '../../../checker/other-criteria/watches/wrong-event.ts';
import type { Statement } from '../../../checker/verdict/counterexample/statement.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { SourceLine } from '../../contract/source-line.ts';
import type { Advice } from '../../contract/trace-check.ts';
import { UNNAMED } from '../../run/findings/answers/anomaly.ts';
import type { CheckSummary } from '../../run/findings/check-summary.ts';
import type { Diagnosis, NextCommand } from '../../run/findings/diagnosis.ts';
import { describePromise } from '../../run/findings/promise.ts';
import { nameBadge, type Symptom } from '../../run/findings/symptom.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import { getAt } from '../data/get-at.ts';
import type { ReportedOperation } from '../data/operations.ts';
import type { Scene } from '../explorer/scene.ts';
import { findTurningPoints } from '../explorer/turning-points.ts';
import { expectedIn } from '../sections/expected-violation.ts';
import { drawsFaults, repeatCommand, shrinkCommand } from '../shown-commands.ts';
import { describeCause } from './cause.ts';
import { chooseEvidence } from './evidence.ts';
import { describeNeeds, type SimplestRun } from './needs.ts';
import { listSteps } from './steps.ts';
import { addFaults, getTitle, nameFailure, nameWrongAnswer } from './title.ts';

/** The records of a run, prepared for its diagnosis and its page. */
export interface RunEvidence {
  /** Where the run is, as commands name it. */
  readonly folder: string;
  readonly run: RunFile;
  readonly verdict: VerdictFile;
  readonly scene: Scene;
  readonly operations: readonly ReportedOperation[];
  readonly source: SourceLine | null;
  readonly simplest: SimplestRun | null;
}

/** Null unless the run is a violation. */
export function diagnoseRun(evidence: RunEvidence): Diagnosis | null {
  const { run, verdict, scene, operations, source, simplest } = evidence;
  if (verdict.verdict !== 'violation') return null;
  const { failure = { kind: 'other', statement: { claim: verdict.summary } }, advice } = verdict;
  const first = failure.kind === 'answer' ? verdict.check?.counterexamples[0] : undefined;
  const expected = expectedIn(run, verdict);
  const cause: Diagnosis['cause'] = expected
    ? { label: 'Expected', text: `The run used ${expected.option}. ${expected.reason}` }
    : findCause(scene, operations, advice);
  const { lastStepNs: [, endNs] = [0, Infinity], after, during } = findTurningPoints(scene) ?? {};
  const titled = [after, during].flatMap((at) =>
    at === undefined ? [] : getAt(scene.data.bands, at).kind,
  );
  const clues = chooseEvidence(verdict, scene, source);
  const isReasonQuoted =
    failure.kind === 'exit' && source === null && clues[0]?.lines.some(({ isMarked }) => isMarked);
  const hasHadFault = scene.data.bands.some(({ startNs }) => startNs <= endNs);
  const title = addFaults(nameFailure(verdict, failure, scene), scene, expected !== undefined);
  const classic = verdict.chains?.findLast(({ outcome }) => outcome === 'failed')?.classic;
  return cleanText({
    kind: failure.name ?? verdict.verdict,
    ...(first && statePromise(verdict.check)),
    title: classic ? `${title}, in the ${classic} classic` : title,
    steps: listSteps({
      scene,
      operations,
      statement: first
        ? stateCounterexample(first)
        : isReasonQuoted
          ? stateExit(failure)
          : failure.statement,
      anomaly: first?.anomaly,
      doubted: first?.failedOperations,
      hasOneRecorder: true,
    }),
    ...(cause && { cause }),
    evidence: clues,
    needs: describeNeeds(simplest, hasHadFault, titled),
    next: chooseCommand(evidence, hasHadFault),
  });
}

/** A history with a wrong answer or a wrong event. */
export interface HistoryEvidence {
  readonly check: CheckSummary;
  readonly scene: Scene;
  /** Those that the scene has. */
  readonly operations: readonly ReportedOperation[];
  readonly symptom: Symptom;
  readonly advice: Advice | undefined;
  readonly wrongEvent: WrongEvent | null | undefined;
  /** What checks it again. */
  readonly command: string | undefined;
}

/** Null unless the history is a violation. */
export function diagnoseHistory(evidence: HistoryEvidence): Diagnosis | null {
  const { check, scene, operations, symptom, advice, wrongEvent, command } = evidence;
  const first = wrongEvent ? undefined : check.counterexamples[0];
  const statement = wrongEvent ?? (first && stateCounterexample(first));
  if (statement === undefined) return null;
  const name = symptom === UNNAMED ? describePromise(check).violation : nameBadge(symptom);
  const cause = findCause(scene, operations, advice);
  const { anomaly, failedOperations: doubted } = first ?? {};
  return cleanText({
    kind: wrongEvent?.kind ?? anomaly?.name ?? first?.kind ?? name,
    ...(first && statePromise(check)),
    title: wrongEvent ? getTitle(wrongEvent.kind, scene) : nameWrongAnswer(check, name, scene),
    // The checker has already moved a call behind an answer of the same time, if their order is
    // known.
    steps: listSteps({ scene, operations, statement, anomaly, doubted, hasOneRecorder: false }),
    ...(cause && { cause }),
    evidence: [],
    ...(command !== undefined && { next: { purpose: 'check', label: 'Check it again', command } }),
  });
}

/** The name of a broken guarantee says already what was promised. */
function statePromise(check: CheckSummary | null): Pick<Diagnosis, 'broken'> {
  const { isOrder, violation } = describePromise(check);
  return isOrder ? { broken: violation } : {};
}

/** What the quoted output of a node does not say about its end. */
function stateExit({ code }: { readonly code?: number }): Statement {
  return code === undefined ? {} : { claim: `Its exit code was ${code}` };
}

/** Without parts, the whole explanation says why. */
function stateCounterexample({ statement, explanation }: CheckSummary['counterexamples'][number]) {
  return (statement?.claim ?? statement?.proof) === undefined
    ? { claim: explanation }
    : (statement ?? {});
}

function findCause(
  scene: Scene,
  operations: readonly ReportedOperation[],
  advice: Advice | undefined,
): Diagnosis['cause'] {
  const text = describeCause(scene, operations, advice);
  return text === undefined ? undefined : { label: 'Probable cause', text };
}

/** Outside the simulator, a seed does not repeat the faults that it has drawn. */
function chooseCommand(
  { run, verdict, folder, simplest }: RunEvidence,
  hasHadFault: boolean,
): NextCommand {
  const minimal = simplest?.command;
  const command = repeatCommand({ command: minimal ?? run.command });
  const label =
    minimal === undefined || simplest?.isThisRun ? 'Repeat it' : 'Repeat it with the fewest faults';
  if (getTraits(run.config).isRepeatable) return { purpose: 'repeat', label, command };
  const isPlanned = minimal !== undefined || !hasHadFault || !(verdict.tried || drawsFaults(run));
  return isPlanned || expectedIn(run, verdict) !== undefined
    ? {
        purpose: 'repeat',
        label: `${label} (timing varies, so 3 times)`,
        command: `${command} --seeds 3`,
      }
    : { purpose: 'shrink', label: 'Find the faults that cause it', command: shrinkCommand(folder) };
}

/** Parts of a diagnosis quote the user's data, which may have characters that a terminal obeys. */
function cleanText(diagnosis: Diagnosis): Diagnosis {
  return JSON.parse(JSON.stringify(diagnosis), (_, value) =>
    typeof value === 'string' ? visible(value) : value,
  );
}
