import type { HistoryEvent } from '../../../checker/core/history/event.ts';
import type { Words } from '../../../checker/core/models/phrase.ts';
import type { WrongEvent } from '../../../checker/other-criteria/watches/wrong-event.ts';
import type { Statement } from '../../../checker/verdict/counterexample/statement.ts';
import type { Doubt } from '../../base/blame.ts';
import type { NodeFacts } from '../../base/diagnosis.ts';
import type { NodeEnd } from '../../base/failed-restart.ts';
import type { NodeNames } from '../../base/network.ts';
import type { NodeActivity } from '../../contract/node-activity.ts';
import type { RuleDoubt } from '../../contract/trace-check.ts';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import type { Disagreement } from '../verdict/convergence.ts';
import { isStop } from './catalogue.ts';
import type { Promised } from './promise.ts';

/**
 * One reason for the verdict of a run: its kind and its facts. `kinds/` has the key, the words and
 * the advice of each kind. A `detail` is text for readers, and no code reads it.
 * @internal
 */
export type Finding = ViolationFinding | DoubtedFinding | ErrorFinding | GapFinding;

/** The store broke a promise. */
export type ViolationFinding =
  /** `name` is what the history violates: `not linearizable`, `lost element`. */
  | {
      readonly kind: 'counterexample';
      readonly name: string;
      readonly detail: string;
      readonly statement?: Statement | undefined;
      /** Set if all wrong answers come from the final reads of a store that is allowed to lag. */
      readonly isAtDeadline?: boolean;
    }
  | {
      readonly kind: 'trace finding';
      readonly statement?: Statement | undefined;
      readonly invariant: string;
      readonly isAtStart: boolean;
      readonly atNs: number | null;
      readonly detail: string;
    }
  | { readonly kind: 'divergence'; readonly nodeNames: readonly string[]; readonly detail: string }
  | ({ readonly kind: 'disagreement'; readonly nodeNames: NodeNames } & Disagreement)
  | WrongAnswerFinding
  | { readonly kind: 'wrong event'; readonly wrong: WrongEvent }
  | ({
      readonly kind: typeof FAILED_WATCH;
      readonly nodeNames: NodeNames;
      readonly mayBeTunnel: boolean;
    } & FailedWatch)
  | ({
      readonly kind: 'silent watch';
      readonly nodeNames: NodeNames;
      /** Whether it went through a tunnel to a pod, which can stall by itself. */
      readonly mayBeTunnel: boolean;
    } & SilentWatch)
  | ({ readonly kind: typeof OUTAGE } & Outage)
  | DeadNode
  | ({ readonly kind: typeof LOG_FINDING; readonly name: string } & LoggedLine);

/** The first of a group of log lines that differ only in their values. @internal */
export interface LoggedLine {
  readonly node: number;
  readonly atNs: number;
  readonly text: string;
  /** How many such lines there are, and who has printed them. */
  readonly count: number;
  readonly nodes: readonly number[];
  /** Set if the line's log level is more severe than error. */
  readonly isCritical?: true;
  /** The pattern in `logFindings` that the line matches. */
  readonly pattern?: string;
}

/**
 * A watch that reported no error, and never got a value that was written after the faults.
 * @internal
 */
export interface SilentWatch {
  readonly watch: number;
  readonly node?: number | undefined;
  readonly key: string;
  readonly value: number;
  readonly waitedNs: number;
}

/** Nodes that answer reads after the faults, but open no new watch. @internal */
export interface FailedWatch {
  readonly nodes: readonly number[];
  readonly error: string;
  readonly waitedNs: number;
}

/** A stall that something other than the store may have caused. `kind` says what. */
export interface DoubtedFinding {
  readonly kind: Doubt;
  readonly finding: Finding;
  readonly speed: number | undefined;
}

/** A period on the run's clock. @internal */
export interface Span {
  readonly fromNs: number;
  readonly toNs: number;
}

/** A time in which the store did not serve. */
export interface Outage {
  /** What clients waited for in vain. */
  readonly of: 'writes' | 'reads' | 'convergence';
  /**
   * Missing if nothing worked for a whole wait. `partial`: the outage lasted, but other operations
   * may have succeeded. `over`: the store recovered from it.
   */
  readonly course?: 'over' | 'partial';
  readonly hasEnded?: true;
  /**
   * The period in which no fault excused it. Missing for the final reads and for a bare majority.
   */
  readonly span?: Span;
  readonly detail: Words;
}

/** A node has ended by itself, or did not start again. */
export interface DeadNode {
  readonly kind: typeof FAILED_RESTART | typeof UNCAUGHT | typeof UNEXPECTED_EXIT;
  readonly node: number;
  readonly atNs?: number | undefined;
  readonly end: NodeEnd;
  /** A description of `end`, as one text. */
  readonly detail: string;
  /** The faults that had stopped it: `after fault f3 (crash)`. */
  readonly after?: string | undefined;
}

/** An answer that a correct store never gives, although the history may be linearizable. */
export interface WrongAnswerFinding {
  readonly kind: (typeof WRONG_ANSWER_KINDS)[number];
  readonly detail: Words;
  /** The events that contradict each other. The last one is the wrong answer. */
  readonly answers: readonly HistoryEvent[];
}

/** The harness or the machine failed. */
export type ErrorFinding =
  | { readonly kind: 'harness failure'; readonly message: string }
  | {
      readonly kind: 'disk failure';
      readonly node: number;
      readonly name?: string;
      readonly detail: string;
    }
  | {
      readonly kind: 'unexplained stop';
      readonly node: number;
      readonly name?: string;
      readonly starts: number;
      readonly stopsByFaults: number;
    }
  | { readonly kind: 'live check failed'; readonly detail: string }
  | { readonly kind: 'live check missed' }
  | {
      readonly kind: 'live check unconfirmed';
      readonly key: string | null;
      readonly event: number;
      readonly finalVerdict: 'valid' | 'inconclusive';
      readonly exhausted: string | null;
    };

/** The run was too weak to prove anything. */
export type GapFinding =
  | {
      readonly kind: 'ended early';
      readonly how: string;
      readonly atNs: number;
      readonly plannedNs: number;
      /** The check of what was recorded until then. */
      readonly check: PartialCheck | null;
    }
  | { readonly kind: 'no operations' | 'no traces' | 'no events' }
  | { readonly kind: 'check inconclusive'; readonly exhausted: string | null }
  | {
      readonly kind: 'weak phase';
      readonly phase: string;
      readonly okReads: number;
      readonly okWrites: number;
      readonly needed: number;
      /** Only for the warm-up: how long it waited for operations, and their most frequent error. */
      readonly waitedNs?: number;
      readonly error?: string | undefined;
    }
  | TimeoutsFinding
  | { readonly kind: 'disturbed nodes'; readonly nodes: readonly NodeFacts[] }
  | {
      readonly kind: 'links bypassed';
      readonly operations: number;
      readonly requests: number;
      readonly otherAddresses: readonly string[];
    }
  | {
      readonly kind: 'untested activity';
      readonly activity: NodeActivity;
      readonly kinds: readonly string[];
    }
  | { readonly kind: 'ignored delete' }
  | { readonly kind: 'scenario missed'; readonly rounds: number; readonly detail: string }
  | { readonly kind: 'endless catch-up'; readonly name: string; readonly lastedNs: number }
  | { readonly kind: 'gave up'; readonly waitedNs: number }
  | { readonly kind: 'unread keys'; readonly keys: number }
  | { readonly kind: 'late reads'; readonly read: number; readonly keys: number }
  | {
      readonly kind: 'incomplete traces' | 'silent nodes' | 'no convergence' | 'unread nodes';
      readonly detail: string;
    }
  | DisprovedFault
  | ({ readonly kind: 'rule in doubt' } & RuleDoubt)
  | {
      readonly kind: 'standstill';
      /** The fault after which the store stood still for the longest time. */
      readonly id: string;
      readonly what: string;
      readonly lastedNs: number;
      readonly canSetElectionTimeout: boolean;
    }
  | {
      readonly kind: 'unfinished fault';
      readonly fault: FaultKind;
      readonly name: string;
      readonly detail: string;
    }
  | { readonly kind: 'unfinished replacement'; readonly name: string; readonly detail: string }
  | {
      readonly kind: 'incomplete upgrade';
      readonly moves: number;
      readonly needed: number;
      readonly detail: string;
    }
  | { readonly kind: 'fault not injected'; readonly fault: FaultKind }
  | {
      readonly kind: 'fault without effect';
      readonly fault: FaultKind;
      readonly injected: number;
      readonly detail: string;
    };

/** Operations succeeded although a fault had cut their clients off. */
export interface DisprovedFault {
  readonly kind: 'fault disproved';
  readonly id: string;
  readonly what: string;
  readonly operations: number;
}

/** Most operations timed out. `timeout` is the key of `timeouts` that ended most of them. */
export interface TimeoutsFinding {
  readonly kind: 'mostly timed out';
  readonly timeout: 'operation' | 'connect';
  readonly timedOut: number;
  readonly operations: number;
  /** Set if the numbers are only those of this phase. */
  readonly phase?: 'warm-up';
}

/** The fields of a check's summary that the sentence of a finding needs. */
interface PartialCheck extends Promised {
  readonly verdict: string;
  readonly operations: number;
  readonly exhausted: string | null;
}

/** What `verdict.json` keeps of a finding beside its text. */
export interface FindingLabel {
  /** `unknown` only in verdicts of older versions. */
  readonly kind: Finding['kind'] | 'unknown';
  /** Findings with equal keys are the same failure. */
  readonly key: string;
}

export const WRONG_ANSWER_KINDS = [
  'wrong answer',
  'outdated state',
  'answers out of order',
] as const;

export const FAILED_RESTART = 'failed restart';
export const OUTAGE = 'no service';
export const UNCAUGHT = 'uncaught exception';
export const UNEXPECTED_EXIT = 'unexpected exit';
export const LOG_FINDING = 'log finding';
export const SILENT_WATCH = 'silent watch';
export const FAILED_WATCH = 'failed watch';

/**
 * A store failed to stay up or to recover, or logged a problem. That is a violation, but its
 * answers may be right.
 * @internal
 */
export type RecoveryProblem =
  | DeadNode['kind']
  | typeof OUTAGE
  | typeof LOG_FINDING
  | typeof SILENT_WATCH
  | typeof FAILED_WATCH;

/** The recovery problem that the key of a finding stands for, or null. */
export function findRecoveryProblem(key: string | undefined): RecoveryProblem | null {
  const problems = [
    FAILED_RESTART,
    OUTAGE,
    UNCAUGHT,
    UNEXPECTED_EXIT,
    LOG_FINDING,
    SILENT_WATCH,
    FAILED_WATCH,
  ] as const;
  return problems.find((problem) => problem === key) ?? null;
}

export const SEEMED_BROKEN = 'seemed broken';

/** Whether the key of a finding stands for a rule in doubt. */
export function isRuleInDoubt(key: string | undefined): boolean {
  return key?.endsWith(SEEMED_BROKEN) === true;
}

/** Whether a trace finding names an invariant, as opposed to a reason why a node stopped itself. */
export function isInvariant(name: string): boolean {
  return !isStop(name);
}

/**
 * Removes what differs from run to run in names and error messages: numbers, and everything from
 * the first colon, parenthesis, semicolon or line break.
 */
export function dropDetails(text: string): string {
  const [start = ''] = text.split(/[:(;\n]/);
  const plural = start.replaceAll(/\b1 (read|write|key|round)\b/g, '$&s');
  return plural.trim().replaceAll(/\d+/g, '…');
}
