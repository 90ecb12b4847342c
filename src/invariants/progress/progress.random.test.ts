import { expect, test } from 'vitest';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import { Random } from '../../base/random.ts';
import type { TraceSource } from '../../contract/trace-check.ts';
import type { TraceRecord } from '../events.ts';
import { MessageSource } from '../sources/message-source.ts';
import { StateSource } from '../sources/state-source.ts';
import { learn, makeRoster } from '../testing/conversation.ts';
import { ModelCluster } from '../testing/model-raft.ts';
import { findEntryTerm, type KnownLog } from './known-log.ts';
import { LogTracker } from './log-tracker.ts';
import { RoleTracker } from './role-tracker.ts';

const CASES = randomCases(1000, 1);
const STEPS_PER_NODE = 800;
const { dialect } = learn();

/** Whether a true log, with a 0 for index 0, has all that is claimed. */
function hasClaimed(truth: readonly number[], { lastIndex, terms }: KnownLog): boolean {
  const isRight = (term: number, index: number) => (findEntryTerm(terms, index) ?? term) === term;
  return lastIndex < truth.length && truth.slice(0, lastIndex + 1).every(isRight);
}

/** Runs a correct Raft, and compares what one source shows with what its nodes have had. */
function compare(seed: number, source: TraceSource) {
  const random = new Random(seed);
  const count = random.pick([3, 3, 4, 5]);
  const pasts = Array.from({ length: count + 1 }, () => ({
    logs: new Set<readonly number[]>([[0]]),
    roles: new Set(['follower 0']),
  }));
  const pending: (() => void)[] = [];
  const found = { wrong: [] as string[], logs: 0, withTerms: 0 };
  const logs = new LogTracker((node, log) =>
    pending.push(() => {
      const isTrue = [...(pasts[node]?.logs ?? [])].some((truth) => hasClaimed(truth, log));
      if (!isTrue) found.wrong.push(`n${node} ${JSON.stringify(log)}`);
      found.logs += 1;
      if (log.lastIndex === 0 || log.terms[0]?.[0] === 1) found.withTerms += 1;
    }),
  );
  const roles = new RoleTracker((node, { role, term }) =>
    pending.push(() => {
      const isTrue =
        role === null || role === 'follower' || pasts[node]?.roles.has(`${role} ${term}`);
      if (!isTrue) found.wrong.push(`n${node} ${role} ${term}`);
    }),
  );
  const add = (node: number, record: TraceRecord) => {
    if (record.source !== source) return;
    for (const tracker of [logs, roles]) tracker.add({ time: 0, node, ...record });
  };
  const messages = dialect && new MessageSource(dialect, {}, makeRoster(count), add);
  const states = pasts.map(
    (_, node) => new StateSource('state lines', (record) => add(node, record)),
  );
  const cluster = new ModelCluster(count, random, {
    started: (node) => {
      messages?.started(node);
      states[node]?.started();
    },
    sent: (from, to, bodies) => {
      const arrivals = bodies.map((body) => messages?.sent(from, to, body));
      return () => {
        for (const arrive of arrivals) arrive?.();
      };
    },
    saved: (node, state) => states[node]?.report(state),
  });
  for (let step = 0; step < STEPS_PER_NODE * count; step++) {
    cluster.step();
    for (const { id, role, state } of cluster.nodes) {
      pasts[id]?.logs.add(state.log);
      pasts[id]?.roles.add(`${role} ${state.term}`);
    }
    for (const check of pending.splice(0)) check();
  }
  return found;
}

test.each(['messages', 'state lines'] as const)(
  `%s show only logs and roles that the nodes have had (${CASES.title})`,
  (source) => {
    const total = { logs: 0, withTerms: 0 };
    for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
      const { wrong, logs, withTerms } = compare(seed, source);
      expect(wrong.slice(0, 3), `seed ${seed}`).toEqual([]);
      total.logs += logs;
      total.withTerms += withTerms;
    }
    expect(total.logs).toBeGreaterThan(10 * CASES.runs);
    expect(total.withTerms / total.logs).toBeGreaterThan(0.9);
  },
);
