import { expect, test } from 'vitest';
import { randomCases } from '../../checker/testing/random-cases.ts';
import { Random } from '../base/random.ts';
import { checkObserved } from './check-traces.ts';
import type { TraceLine, TraceRecord } from './events.ts';
import { MessageReader } from './sources/message-fields.ts';
import { MessageSource } from './sources/message-source.ts';
import { StateSource } from './sources/state-source.ts';
import { findNode, learn } from './testing/conversation.ts';
import { drawEncoding } from './testing/encodings.ts';
import { ModelCluster } from './testing/model-raft.ts';

const CASES = randomCases(2000, 1);
const STEPS = 3000;

function observe(seed: number) {
  const random = new Random(seed);
  const { spell, pack, title } = drawEncoding(random.fork('encoding'));
  const { dialect } = learn({ spell });
  const nodes = [1, 2, 3, 4, 5].slice(0, random.pick([3, 3, 4, 5]));
  const lines: TraceLine[] = [];
  const add = (node: number, record: TraceRecord) =>
    lines.push({ time: lines.length, node, ...record });
  const messages = dialect && new MessageSource(dialect, new MessageReader({}), findNode, add);
  const states = nodes.map((node) => new StateSource('state lines', (record) => add(node, record)));
  const cluster = new ModelCluster(nodes.length, random, {
    started: (node) => {
      messages?.started(node);
      states[node - 1]?.started();
    },
    sent: (from, to, bodies) => messages?.sent(from, to, pack(bodies)) ?? (() => {}),
    saved: (node, state) => states[node - 1]?.report(state),
  });
  for (let step = 0; step < STEPS; step++) cluster.step();
  const program = `${cluster.habits.join(', ')}; ${title}`;
  return { ...checkObserved(lines, { nodes, hasTrueTime: true, isComplete: true }), program };
}

test(`messages and state lines show no mistake in correct Rafts, however they encode them (${CASES.title})`, () => {
  let withAllRules = 0;
  for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
    const { findings, rules, program } = observe(seed);
    const messages = findings.map(({ message, events }) => `${events[0]?.source}: ${message}`);
    expect(messages, `seed ${seed}: ${program}`).toEqual([]);
    if (rules?.messages?.length === 10) withAllRules += 1;
  }
  // Only a run in which something is committed has the events for all rules.
  expect(withAllRules).toBeGreaterThan(CASES.runs / 4);
});
