import type { BlameCircumstances, Doubt, Harm } from '../../base/blame.ts';
import { findCause } from '../../base/blame.ts';
import { TIMEOUT } from '../../base/exits/exit-words.ts';
import { CRASH_SIGNALS, INTERRUPTED } from '../../base/exits/judge-exit.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import type { DoubtedFinding, Finding } from '../findings/finding.ts';
import {
  FAILED_RESTART,
  FAILED_WATCH,
  OUTAGE,
  SILENT_WATCH,
  UNCAUGHT,
  UNEXPECTED_EXIT,
} from '../findings/finding.ts';
import { type MachineRecord, wasBusy, wasStarved } from '../machine-watch.ts';
import type { RunRecords } from '../records/records.ts';
import { findLast } from '../records/records.ts';
import type { RestartRecord } from '../records/results.ts';

/** Applies the table of `src/base/blame.ts` to the findings of a run. */

/** What the records of a run show that could explain a finding. */
export function readCircumstances(
  records: RunRecords,
  faults: readonly FaultRecord[],
  restarts: readonly RestartRecord[],
): BlameCircumstances<Doubt> {
  const { observations } = records;
  const { config } = records.run;
  const { hasVirtualTime, isShared, usesContainers } = getTraits(config);
  const machine = findLast(observations, 'machine');
  const cure = findLast(observations, 'normal speed')?.cure;
  return {
    'interrupted call': mayBeInterrupted(records),
    'future date': cure === 'date',
    'open fault':
      findLast(observations, 'unfinished') !== undefined ||
      faults.some((fault) => fault.isUnfinished),
    'unseen faults': isShared && (config.faults.length === 0 || restarts.length > 0),
    'fast clock': config.speed !== undefined && cure !== 'none',
    'busy machine': wasBusy(machine),
    // Only in containers is the load of the nodes' machine known.
    'slow store':
      !hasVirtualTime && !(usesContainers && machine && config.system.evidence.includes('state')),
  };
}

/** Whether the store has reported an error that our listener for crash points can cause. */
function mayBeInterrupted({ run, history, observations, readLog }: RunRecords): boolean {
  if (findLast(observations, 'crash points') === undefined) return false;
  const hasLogged = (node: number) => {
    for (const line of readLog?.(node) ?? []) if (INTERRUPTED.test(line)) return true;
    return false;
  };
  return (
    history.some(({ error = '' }) => INTERRUPTED.test(error)) || run.config.nodes.some(hasLogged)
  );
}

/** The findings of a run, sorted by whether the store is to blame. */
interface WeighedFindings {
  readonly violations: readonly Finding[];
  readonly doubts: readonly DoubtedFinding[];
}

/**
 * A stall that has a possible cause but has ended is in neither list, because the recovery has
 * settled the doubt.
 */
export function weighFindings(
  findings: readonly Finding[],
  circumstances: BlameCircumstances<Doubt>,
  speed: number | undefined,
  machine?: MachineRecord,
): WeighedFindings {
  const violations: Finding[] = [];
  const doubts: DoubtedFinding[] = [];
  for (const finding of findings) {
    const isOver = finding.kind === OUTAGE && finding.course === 'over';
    const hasEnded = finding.kind === OUTAGE && finding.hasEnded;
    const cause = findCause<Doubt>(findHarm(finding), {
      ...circumstances,
      // The outage may have ended only because the clock returned to normal speed.
      ...(hasEnded && { 'fast clock': speed !== undefined }),
      // An exit was already judged against the faults in force at its time, and the restart that
      // follows it is no sign of an unseen fault.
      ...('end' in finding && { 'unseen faults': false }),
    });
    const why = cause?.why ?? (mayBeLate(finding, machine) && 'busy machine');
    if (why === false) violations.push(finding);
    else if (!isOver) doubts.push({ kind: why, speed, finding });
  }
  return { violations, doubts };
}

/** Whether a finding depends on a deadline that a correct store may miss on a loaded machine. */
function mayBeLate(finding: Finding, machine: MachineRecord | undefined): boolean {
  switch (finding.kind) {
    case 'counterexample':
      return finding.isAtDeadline === true && wasStarved(machine);
    case 'disagreement':
    case OUTAGE:
    case SILENT_WATCH:
    case FAILED_WATCH:
      return wasStarved(machine);
    case FAILED_RESTART:
    case UNEXPECTED_EXIT:
      // Only the store knows its own deadlines, so waiting longer cannot compensate for the load.
      return finding.end.hasExited
        ? findHarm(finding) === 'stall' && TIMEOUT.test(finding.end.what) && wasBusy(machine)
        : wasStarved(machine);
    default:
      return false;
  }
}

function findHarm(finding: Finding): Harm {
  switch (finding.kind) {
    case OUTAGE:
      return finding.course === undefined ? 'stall' : 'partial stall';
    case SILENT_WATCH:
    case FAILED_WATCH:
      return finding.mayBeTunnel ? 'partial stall' : 'stall';
    case FAILED_RESTART:
    case UNEXPECTED_EXIT: {
      const { harm, code } = finding.end;
      return harm ?? (typeof code === 'number' && code in CRASH_SIGNALS ? 'crash' : 'stall');
    }
    case UNCAUGHT:
      return 'crash';
    default:
      return 'wrong answer';
  }
}
