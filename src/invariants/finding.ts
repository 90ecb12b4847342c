import { printPhrase, printRole, toPhrase, type Words } from '../../checker/core/models/phrase.ts';
import { type NodeId, type NodeNames, nodeName } from '../base/network.ts';
import type { RuleName } from '../contract/rule-cases.ts';
import { brokenAtNs, type TraceContext, type TraceFinding } from '../contract/trace-check.ts';
import { CaseCounts } from './case-counts.ts';
import { keyOf, type LogEnd, type PromiseName, type TraceLine } from './events.ts';

/** An invariant by its name in the literature, or the way in which a node stopped by itself. */
export type InvariantName =
  | PromiseName
  | RuleName
  | 'failed assertion'
  | 'internal error'
  | 'corrupted log';

/** A broken invariant, and the events that contradict each other. */
export interface BrokenInvariant {
  readonly invariant: InvariantName;
  /** What happened, in a sentence. */
  readonly message: string;
  readonly statement?: NonNullable<TraceFinding['statement']>;
  readonly events: readonly TraceLine[];
  /** The entry that it is about, if the events do not show its term. */
  readonly entry?: LogEnd;
  readonly isAtStart?: boolean;
  readonly more?: number;
}

/**
 * Of events that contradict each other, the one that must not happen. At equal times, their order
 * decides.
 */
export function wrongAmong(events: readonly TraceLine[]): TraceLine | undefined {
  return events.toSorted((a, b) => a.time - b.time).at(-1);
}

/** One bug can break the same invariant thousands of times. The first few show what is wrong. */
const MAX_PER_INVARIANT = 5;

/**
 * Collects findings, and keeps the earliest few for each invariant. Each check also counts its
 * cases here, so that a rule that could not fail is never called checked.
 */
export class InvariantFindings {
  /** Of the source whose events are being checked. */
  cases: CaseCounts = new CaseCounts();
  /** From this time on, any event of that source may be missing. */
  lostTrack: { readonly time: number; readonly about: string } | undefined;
  readonly #byInvariant = new Map<InvariantName, BrokenInvariant[]>();
  readonly #counts = new Map<InvariantName, number>();
  readonly #wrong = new Map<InvariantName, Set<string>>();
  readonly #nodeNames: NodeNames;

  readonly #damage: TraceContext['damage'];

  constructor(nodeNames?: NodeNames, damage?: TraceContext['damage']) {
    this.#nodeNames = nodeNames;
    this.#damage = damage;
  }

  /**
   * Counts an event that a rule applies to.
   *
   * @param blindBy the unclear evidence that lets anything pass here, if there is any
   */
  count(rule: RuleName, line: TraceLine, blindBy?: string): void {
    // A node that has lost data may contradict itself.
    if (this.hasForgotten(line)) return;
    const lost = this.lostTrack;
    const isLost = lost !== undefined && line.time >= lost.time && rule !== 'terms never decrease';
    this.cases.add(rule, isLost ? lost.about : blindBy);
  }

  /** Whether damage may have taken data from the node before this event. */
  hasForgotten(line: TraceLine): boolean {
    return this.#isDamaged(line) && this.#damage?.isDataLost === true;
  }

  #isDamaged({ node, time }: TraceLine): boolean {
    return node === this.#damage?.node && time >= this.#damage.atNs;
  }

  /**
   * A damaged node may refuse to start. If it has lost data, it may also contradict itself, and
   * vote for a log that lacks what it once had. It must still agree with the others.
   */
  #isExcused(invariant: InvariantName, events: readonly TraceLine[]): boolean {
    const wrong = wrongAmong(events);
    if (wrong === undefined || !this.#isDamaged(wrong)) return false;
    const isOwn = events.every(({ node }) => node === wrong.node);
    if (!this.hasForgotten(wrong)) return invariant === 'corrupted log';
    return isOwn || invariant === 'election restriction';
  }

  /** What a message calls one node or two: `n3`, or `n1 and n3`. */
  name(...nodes: readonly NodeId[]): string {
    return nodes.map((node) => nodeName(node, this.#nodeNames)).join(' and ');
  }

  /** @param lines the events that contradict each other; nulls are ignored */
  add(invariant: InvariantName, message: Words, ...lines: (TraceLine | null)[]): void {
    this.addAbout({ invariant, message }, ...lines);
  }

  /** Like `add`, for a finding with more facts. */
  addAbout(
    facts: Pick<BrokenInvariant, 'invariant' | 'entry'> & { readonly message: Words },
    ...lines: (TraceLine | null)[]
  ): void {
    const { invariant } = facts;
    const events = [...new Set(lines)].filter((line) => line !== null);
    if (this.#isExcused(invariant, events)) return;
    const known = this.#byInvariant.get(invariant) ?? [];
    const words = toPhrase(facts.message);
    const statement = { claim: printRole(words, 'claim'), proof: printRole(words, 'proof') };
    const message = printPhrase(words);
    const told = { message, ...(statement.claim !== message && { statement }) };
    const earliest = byTime([...known, { ...facts, ...told, events }]);
    this.#byInvariant.set(invariant, earliest.slice(0, MAX_PER_INVARIANT));
    this.#counts.set(invariant, (this.#counts.get(invariant) ?? 0) + 1);
    const wrong = wrongAmong(events);
    if (wrong) this.#wrong.set(invariant, this.wrongEvents(invariant).add(keyOf(wrong)));
  }

  /** The keys of all events that broke this invariant. */
  wrongEvents(invariant: InvariantName): Set<string> {
    return this.#wrong.get(invariant) ?? new Set();
  }

  /** All findings, earliest first. */
  inOrder(): readonly BrokenInvariant[] {
    const all = [...this.#byInvariant].flatMap(([invariant, findings]) => {
      const more = (this.#counts.get(invariant) ?? 0) - findings.length;
      const last = findings.at(-1);
      return more > 0 && last ? [...findings.slice(0, -1), { ...last, more }] : findings;
    });
    return byTime(all);
  }
}

function byTime(findings: readonly BrokenInvariant[]): BrokenInvariant[] {
  return findings.toSorted((a, b) => brokenAtNs(a) - brokenAtNs(b));
}
