import {
  brokenAtNs,
  type DiskFailure,
  type TraceCheck,
  type TraceContext,
} from '../contract/trace-check.ts';
import { configurationOf } from '../raft/index.ts';
import { ClusterFacts } from './facts/cluster-facts.ts';
import { type Finding, Findings, wrongAmong } from './finding.ts';
import type { NodeTrace } from './read-trace.ts';
import { NodeReplay } from './replay/node-replay.ts';
import { ruleBehind } from './rules.ts';
import { contrastOf } from './story/contrast.ts';
import { storyOf } from './story/story.ts';

/** What the traces of the bundled store showed. */
export interface StoreTraceCheck extends TraceCheck {
  readonly findings: readonly Finding[];
}

/**
 * Checks Raft's invariants over the traces of all nodes, after a run: those of Figure 3, and what a
 * node must preserve through crashes.
 */
export function checkTraces(traces: Iterable<NodeTrace>, context: TraceContext): StoreTraceCheck {
  const findings = new Findings();
  const facts = new ClusterFacts(findings);
  const unread: string[] = [];
  const diskFailures: DiskFailure[] = [];
  const starts: Record<number, number> = {};
  let events = 0;
  for (const trace of traces) {
    const { node } = trace;
    if (trace.unread !== null) unread.push(trace.unread);
    // All nodes count as voters until the trace reports a configuration.
    const replay = new NodeReplay(findings, facts, configurationOf(context.nodes));
    for (const line of trace.lines) {
      if (line.ev === 'start') starts[node] = (starts[node] ?? 0) + 1;
      if (line.ev === 'diskFailed') diskFailures.push({ node, message: line.message });
      replay.next(line);
    }
    events += trace.lines.length;
  }
  // Only complete traces of all nodes can show that a disk did not have an entry.
  facts.finish({ ...context, isComplete: context.isComplete && unread.length === 0 });
  const found = findings.inOrder().map(markRefusal);
  const [first] = found;
  const { story, advice } = tellFirst(traces, first, context);
  const wrong = first && wrongAmong(first.events);
  const contrast = wrong && contrastOf(traces, wrong.ev, findings.wrongEvents(first.invariant));
  return {
    ...{ events, unread, diskFailures, starts, findings: found },
    ...(story && { story }),
    ...(advice && { advice: { ...advice, ...(contrast && { contrast }) } }),
  };
}

/** A server that never started has no incarnation. */
function markRefusal(finding: Finding): Finding {
  const isAtStart = finding.events.every(({ incarnation }) => incarnation === 0);
  return isAtStart && finding.events.length > 0 ? { ...finding, isAtStart } : finding;
}

/**
 * The story of the first violation, whether the traces show it or clients saw it, and the rule that
 * it breaks.
 */
function tellFirst(
  traces: Iterable<NodeTrace>,
  finding: Finding | undefined,
  { violatedNs = Number.POSITIVE_INFINITY, hasTrueTime }: TraceContext,
): Pick<TraceCheck, 'story' | 'advice'> {
  const brokenNs = finding === undefined ? Number.POSITIVE_INFINITY : brokenAtNs(finding);
  const momentNs = Math.min(brokenNs, violatedNs);
  if (momentNs === Number.POSITIVE_INFINITY) return {};
  const first = brokenNs <= violatedNs ? finding : undefined;
  const advice = first && ruleBehind(first);
  return {
    ...(hasTrueTime && { story: storyOf(traces, momentNs, first?.events ?? []) }),
    ...(advice && { advice }),
  };
}
