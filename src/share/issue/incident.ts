import type { NodeId } from '../../base/network.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { trimFault } from '../../report/data/fault-ends.ts';
import { nameLeaders } from '../../report/data/fault-targets.ts';
import { NO_RECORDS } from '../../report/records/node-records.ts';
import { diagnose, type ReportInput } from '../../report/report.ts';
import type { Diagnosis } from '../../run/findings/diagnosis.ts';
import { locateAnswer, locateFailure } from '../../run/findings/failure-sites.ts';

/** A fault that was really injected. */
export type InjectedFault = FaultRecord & { readonly startNs: number };

/** The records of a run, with when and where it failed. */
export interface SharedFailure extends ReportInput {
  readonly atNs: number;
  /** When the failure was certain. For an outage, that is later. */
  readonly untilNs: number;
  /** Until when all was well. */
  readonly sinceNs: number;
  /** The node that gave the wrong answer, or failed. Null if the records name none. */
  readonly node: NodeId | null;
  readonly diagnosis: Diagnosis | null;
  /** The faults that began before the failure, in that order. */
  readonly faults: readonly InjectedFault[];
}

/** Finds the failure that a verdict leads with in the records of its run. */
export function findIncident(input: ReportInput): SharedFailure {
  const { run, verdict, events, records = NO_RECORDS } = input;
  const site = locateFailure(verdict, events, run.config);
  const atNs = site.shownNs;
  const untilNs = Math.max(atNs, site.atNs);
  const [first] = verdict.failure?.kind === 'answer' ? (verdict.check?.counterexamples ?? []) : [];
  // The answer that a verdict leads with may be a later one than the first that was wrong.
  const { nodes, sinceNs } = first
    ? locateAnswer(first, events, run.config)
    : { ...site, sinceNs: atNs };
  const node = nodes[0] ?? verdict.clues?.at(-1)?.node ?? null;
  const faults = nameLeaders(verdict, run.config.system.nodeNames)
    .map((fault) => trimFault(fault, records))
    .filter((fault): fault is InjectedFault => fault.startNs !== null && fault.startNs <= untilNs)
    .sort((a, b) => a.startNs - b.startNs);
  return { ...input, atNs, untilNs, sinceNs, node, diagnosis: diagnose(input), faults };
}
