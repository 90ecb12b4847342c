import type { NodeId } from '../../base/network.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { nameLeaders } from '../../report/data/fault-targets.ts';
import { addEvents, blameEvent } from '../../report/data/focus/wrong-event.ts';
import {
  addModelWords,
  operationsOf,
  type ReportedOperation,
} from '../../report/data/operations.ts';
import type { ReportInput } from '../../report/report.ts';
import { locateFailure } from '../../run/findings/failure-sites.ts';

const MAX_OPERATIONS = 12;

/** A fault that was really injected. */
export type PlayedFault = FaultRecord & { readonly startNs: number };

/** The records of a run, with when and where it failed. */
export interface Incident extends ReportInput {
  readonly atNs: number;
  /** When the failure was certain. For an outage, that is later. */
  readonly untilNs: number;
  /** The node that gave the wrong answer, or failed. Null if the records name none. */
  readonly node: NodeId | null;
  /** The operations that contradict each other, in the order of their calls. */
  readonly operations: readonly ReportedOperation[];
  readonly wrong: ReportedOperation | undefined;
  /** The faults that began before the failure, in that order. */
  readonly faults: readonly PlayedFault[];
}

/** Finds the failure that a verdict leads with in the records of its run. */
export function findIncident(input: ReportInput): Incident {
  const { run, verdict, events, words = new Map() } = input;
  const { failure, check, clues } = verdict;
  const site = locateFailure(verdict, events, run.config);
  const atNs = site.shownNs;
  const untilNs = Math.max(atNs, site.atNs);
  const event = failure?.kind === 'event' ? verdict.watches?.wrong : undefined;
  const example =
    failure?.kind === 'answer' ? check?.counterexamples[0] : event && blameEvent(event);
  const { violatingOperation, namedOperations = [], conflictingOperations = [] } = example ?? {};
  const all = new Set([violatingOperation, ...namedOperations, ...conflictingOperations]);
  const shown = [...all].slice(0, MAX_OPERATIONS);
  const operations = addModelWords(
    addEvents(operationsOf(events), event).filter(({ index }) => shown.includes(index)),
    words,
  );
  const wrong = operations.find(({ index }) => index === violatingOperation);
  const node = failure && 'node' in failure ? failure.node : (wrong ?? clues?.at(-1))?.node;
  const faults = nameLeaders(verdict, run.config.system.nodeNames)
    .filter((one): one is PlayedFault => one.startNs !== null && one.startNs <= untilNs)
    .sort((a, b) => a.startNs - b.startNs);
  return { ...input, atNs, untilNs, node: node ?? null, operations, wrong, faults };
}
