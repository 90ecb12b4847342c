import { type CasesByRule, listCheckedRules } from '../contract/rule-cases.ts';
import {
  brokenAtNs,
  type DiskStop,
  type TraceCheck,
  type TraceContext,
  type TraceSource,
} from '../contract/trace-check.ts';
import { CaseCounts } from './case-counts.ts';
import { explainLostTrack, nameLostTrack, sortFindings } from './certainty.ts';
import type { TraceLine } from './events.ts';
import { ClusterFacts } from './facts/cluster-facts.ts';
import { allVoting } from './facts/configuration-facts.ts';
import { EntryTerms } from './facts/entry-terms.ts';
import { type BrokenInvariant, InvariantFindings, wrongAmong } from './finding.ts';
import type { NodeTrace } from './read-trace.ts';
import { NodeReplay } from './replay/node-replay.ts';
import { ObservedReplay } from './replay/observed-replay.ts';
import { CONSEQUENCES, findRuleBreak } from './rule-break.ts';
import { listDecidableRules, MESSAGE_RULES, ruleBehind, TRACE_RULES } from './rules.ts';
import { RaftSituations } from './situations.ts';
import { StallCounter } from './stall-counter.ts';
import { explainFinding, explainRead } from './story/causes/diagnose.ts';
import { Records } from './story/causes/records.ts';
import { contrastOf } from './story/contrast.ts';
import { storyOf } from './story/story.ts';

/** What the events of a Raft showed. */
export interface StoreTraceCheck extends TraceCheck {
  readonly findings: readonly BrokenInvariant[];
}

/**
 * Checks Raft's invariants over the traces of all nodes, after a run: those of Figure 3, and what a
 * node must preserve through crashes.
 */
export function checkTraces(traces: Iterable<NodeTrace>, context: TraceContext): StoreTraceCheck {
  const findings = new InvariantFindings(context.nodeNames, context.damage);
  const facts = new ClusterFacts(findings);
  const unread: string[] = [];
  const diskFailures: DiskStop[] = [];
  const starts: Record<number, number> = {};
  const situations = new RaftSituations();
  const stall = new StallCounter(context.stall);
  let events = 0;
  for (const trace of traces) {
    const { node } = trace;
    if (trace.unread !== null) unread.push(trace.unread);
    // All nodes count as voters until the trace reports a configuration.
    const replay = new NodeReplay(findings, facts, allVoting(context.nodes));
    for (const line of trace.lines) {
      if (line.ev === 'start') starts[node] = (starts[node] ?? 0) + 1;
      if (line.ev === 'diskFailed') diskFailures.push({ node, message: line.message });
      replay.next(line);
      situations.add(line);
      stall.add(line);
    }
    events += trace.lines.length;
  }
  // Only complete traces of all nodes can show that a disk did not have an entry.
  facts.finish({ ...context, isComplete: context.isComplete && unread.length === 0 });
  const found = findings.inOrder().map(markRefusal);
  const [first] = found;
  const { advice, ...told } = tellFirst(traces, found, context);
  const wrong = first && wrongAmong(first.events);
  const contrast = wrong && contrastOf(traces, wrong.ev, findings.wrongEvents(first.invariant));
  return {
    events,
    unread,
    diskFailures,
    starts,
    cases: { traces: findings.cases.list(TRACE_RULES) },
    findings: found,
    ...findRuleBreak(found, context),
    ...stall.summarize(),
    situations: situations.list(context.nodes.length, context.hasTrueTime),
    ...told,
    ...(advice && { advice: { ...advice, ...(contrast && { contrast }) } }),
  };
}

/**
 * Checks the same invariants for a Raft that writes no traces, over the events that were observed
 * from outside. Each source is checked on its own, because each sees a node at other moments.
 *
 * @param lines of all nodes, in the order in which they were observed
 */
export function checkObserved(lines: readonly TraceLine[], context: TraceContext): StoreTraceCheck {
  // Such a Raft may take any damage for the end of its log, and get the rest from its leader.
  const damage = context.damage && { ...context.damage, isDataLost: true };
  const findings = new InvariantFindings(context.nodeNames, damage);
  const sources = [...new Set(lines.map(({ source }) => source))].filter(
    (from) => from !== undefined,
  );
  const rules: Partial<Record<TraceSource, readonly string[]>> = {};
  const cases: Partial<Record<TraceSource, CasesByRule>> = {};
  const lost = lines.find((line) => line.ev === 'lostTrack');
  for (const source of sources) {
    findings.lostTrack =
      lost?.source === source ? { ...lost, about: nameLostTrack(lost) } : undefined;
    cases[source] = replaySource(source, lines, findings, context);
    rules[source] = listCheckedRules(cases[source]);
  }
  // If one event breaks several rules, those that follow from the others come last.
  const rank = ({ invariant }: BrokenInvariant) => Number(CONSEQUENCES.includes(invariant));
  const all = findings
    .inOrder()
    .toSorted((a, b) => brokenAtNs(a) - brokenAtNs(b) || rank(a) - rank(b));
  const { found, doubt } = sortFindings(all, lost, context);
  const { source = sources.find((from) => from === 'state lines') ?? sources[0], group } =
    found[0]?.events[0] ?? {};
  const told = lines.filter((line) => line.source === source && line.group === group);
  const traces = context.nodes.map((node) => {
    return { node, unread: null, lines: told.filter((line) => line.node === node) };
  });
  const situations = new RaftSituations();
  for (const line of lines) if (line.group === lines.at(-1)?.group) situations.add(line);
  const stall = new StallCounter(context.stall);
  // Other sources do not show what followers acknowledge.
  for (const line of lines) if (line.source === 'messages') stall.add(line);
  return {
    situations: situations.list(context.nodes.length, sources.includes('messages')),
    events: lines.length,
    unread: [],
    diskFailures: [],
    starts: {},
    cases,
    rules,
    ...(lost && { limits: [explainLostTrack(lost, context)] }),
    ...(doubt && { doubt }),
    ...((doubt ?? lost) && { hasUnknownVoters: true }),
    findings: found.map(nameGroup),
    ...findRuleBreak(found, context, told),
    ...stall.summarize(),
    ...tellFirst(traces, found, {
      ...context,
      // All times are from the clock of this machine, which is good enough for a story.
      hasTrueTime: true,
      // A broken rule may be seen later than the wrong answers that it causes.
      ...(found.length > 0 && { violatedNs: Number.POSITIVE_INFINITY }),
    }),
  };
}

function nameGroup(finding: BrokenInvariant): BrokenInvariant {
  const group = finding.events[0]?.group;
  if (group === undefined) return finding;
  const { message, statement } = finding;
  const where = `in group ${group}, `;
  return {
    ...finding,
    message: where + message,
    ...(statement && { statement: { ...statement, claim: where + statement.claim } }),
  };
}

/** Replays each group of one source, and returns the cases that this source had of each rule. */
function replaySource(
  source: TraceSource,
  lines: readonly TraceLine[],
  findings: InvariantFindings,
  context: TraceContext,
): CasesByRule {
  const own = lines.filter((line) => line.source === source);
  findings.cases = new CaseCounts();
  for (const group of new Set(own.map((line) => line.group))) {
    replayObserved(
      own.filter((line) => line.group === group),
      findings,
      {
        ...context,
        // Only messages pass through one place, which sees them in the order of cause and effect.
        hasTrueTime: source === 'messages',
        isComplete: context.isComplete && source !== 'logs',
      },
    );
  }
  const kinds = new Set(own.map(({ ev }) => ev));
  return findings.cases.list(source === 'messages' ? MESSAGE_RULES : listDecidableRules(kinds));
}

function replayObserved(
  lines: readonly TraceLine[],
  findings: InvariantFindings,
  context: TraceContext,
): void {
  const { nodes, hasTrueTime } = context;
  const facts = new ClusterFacts(findings);
  const elections = lines
    .filter((line) => line.ev === 'role')
    .filter(({ role }) => role === 'leader');
  const lacksVotes = !lines.some(({ ev }) => ev === 'vote');
  const lineage = new EntryTerms(elections);
  const gaps = [
    ...(lacksVotes ? elections : lines.filter(({ ev }) => ev === 'gap')),
    ...listPossibleWins(lines, nodes.length).filter(({ term }) => !lineage.findLeader(term)),
  ];
  const shared = {
    findings,
    facts,
    hasTrueTime,
    lineage,
    configuration: allVoting(nodes),
    gaps: new Map(gaps.toReversed().map((line) => [line.term, line])),
  };
  const replays = new Map(nodes.map((node) => [node, new ObservedReplay(shared)]));
  for (const line of lines) replays.get(line.node)?.next(line);
  if (context.isComplete) for (const replay of replays.values()) replay.finish();
  facts.finish(context);
}

/**
 * The events after which a candidate may have led without a line that says so. A leader may send
 * entries while it syncs them (thesis 10.2.1), and fail before it prints its state.
 */
function listPossibleWins(lines: readonly TraceLine[], nodeCount: number): readonly TraceLine[] {
  if (lines[0]?.source === 'messages') return [];
  const votes = lines.filter((line) => line.ev === 'vote');
  if (votes.length === 0) {
    return lines.filter((line) => line.ev === 'role' && line.role === 'candidate');
  }
  const voters = new Map<string, Set<number>>();
  return votes.filter(({ voteTerm, votedFor, node }) => {
    const key = `${voteTerm} ${votedFor}`;
    const known = (voters.get(key) ?? new Set([votedFor])).add(node);
    voters.set(key, known);
    return 2 * known.size > nodeCount;
  });
}

/** A server that never started has no incarnation. */
function markRefusal(finding: BrokenInvariant): BrokenInvariant {
  const isAtStart = finding.events.every(({ incarnation }) => incarnation === 0);
  return isAtStart && finding.events.length > 0 ? { ...finding, isAtStart } : finding;
}

/**
 * The story of the first violation, whether the traces show it or clients saw it, and the rule that
 * it breaks.
 */
function tellFirst(
  traces: Iterable<NodeTrace>,
  findings: readonly BrokenInvariant[],
  context: TraceContext,
): Pick<TraceCheck, 'story' | 'clues' | 'advice'> {
  const { violatedNs = Number.POSITIVE_INFINITY, wrongRead, hasTrueTime, nodeNames } = context;
  const [finding] = findings;
  const brokenNs = finding === undefined ? Number.POSITIVE_INFINITY : brokenAtNs(finding);
  const momentNs = Math.min(brokenNs, violatedNs);
  if (momentNs === Number.POSITIVE_INFINITY) return {};
  const first = brokenNs <= violatedNs ? finding : undefined;
  if (!hasTrueTime) {
    const rule = first && ruleBehind(first);
    return rule ? { advice: { rule, look: '' } } : {};
  }
  const records = new Records(traces, findings, momentNs, context);
  return {
    story: storyOf(traces, momentNs, first?.events ?? [], nodeNames),
    ...(first ? explainFinding(first, records) : wrongRead && explainRead(wrongRead, records)),
  };
}
