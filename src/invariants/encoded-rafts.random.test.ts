import { expect, test } from 'vitest';
import { randomCases } from '../../checker/testing/random-cases.ts';
import { Random } from '../base/random.ts';
import type { RuleName } from '../contract/rule-cases.ts';
import { checkObserved } from './check-traces.ts';
import type { TraceLine, TraceRecord } from './events.ts';
import { MESSAGE_RULES } from './rules.ts';
import { MessageSource } from './sources/message-source.ts';
import { StateSource } from './sources/state-source.ts';
import { learn, makeRoster } from './testing/conversation.ts';
import { drawEncoding } from './testing/encodings.ts';
import { MISTAKES, type Mistake, ModelCluster, type ModelWatch } from './testing/model-raft.ts';

const CASES = randomCases(2000, 1, 10);
const STEPS_PER_NODE = 800;
/** A Raft with a mistake goes on for so many times these steps, or until the mistake shows. */
const MAX_ROUNDS = 6;
const PLAIN = learn().dialect;

/** Collects the events of one reader of a cluster. */
function makeReader(dialect: typeof PLAIN, nodes: readonly number[]) {
  const lines: TraceLine[] = [];
  const add = (node: number, record: TraceRecord) =>
    lines.push({ time: lines.length, node, ...record });
  return {
    add,
    source: dialect && new MessageSource(dialect, {}, makeRoster(nodes.length), add),
    check: () => checkObserved(lines, { nodes, hasTrueTime: true, isComplete: true }),
  };
}

/**
 * Runs one Raft. A correct one also prints its state. One with a mistake is also read in plain
 * words.
 */
function observe(seed: number, mistake?: Mistake) {
  const random = new Random(seed);
  const { spell, pack, title } = drawEncoding(random.fork('encoding'));
  const { dialect } = learn({ spell });
  const nodes = [1, 2, 3, 4, 5, 6, 7].slice(0, random.pick([3, 3, 3, 4, 5, 5, 6, 7]));
  const encoded = makeReader(dialect, nodes);
  const plain = makeReader(mistake ? PLAIN : null, nodes);
  const states = (mistake ? [] : nodes).map(
    (node) => new StateSource('state lines', (record) => encoded.add(node, record)),
  );
  const watch: ModelWatch = {
    started: (node) => {
      for (const { source } of [encoded, plain]) source?.started(node);
      states[node - 1]?.started();
    },
    sent: (from, to, bodies) => {
      const arrivals = [
        encoded.source?.sent(from, to, pack(bodies, from)),
        ...bodies.map((body) => plain.source?.sent(from, to, body)),
      ];
      return () => {
        for (const arrive of arrivals) arrive?.();
      };
    },
    saved: (node, state) => states[node - 1]?.report(state),
  };
  const cluster = new ModelCluster(nodes.length, random, watch, mistake);
  for (let round = 0; round < (mistake ? MAX_ROUNDS : 1); round++) {
    for (let step = 0; step < STEPS_PER_NODE * nodes.length; step++) cluster.step();
    if (plain.check().findings.length > 0) break;
  }
  const program = `seed ${seed}, ${nodes.length} nodes: ${cluster.habits.join(', ')}; ${title}`;
  return { encoded: encoded.check(), plain: plain.check(), program };
}

test(`messages and state lines show no mistake in correct Rafts, however they encode them (${CASES.title})`, () => {
  const checked: string[] = [];
  for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
    const { encoded, program } = observe(seed);
    const { findings, rules } = encoded;
    const messages = findings.map(({ message, events }) => `${events[0]?.source}: ${message}`);
    expect(messages, program).toEqual([]);
    checked.push(...(rules?.messages ?? []));
  }
  const findShare = (rule: string) => checked.filter((name) => name === rule).length / CASES.runs;
  expect(findShare('committed on a majority')).toBeGreaterThan(1 / 4);
  // Some rules have a case only if two leaders commit something.
  for (const rule of MESSAGE_RULES) expect(findShare(rule), rule).toBeGreaterThan(1 / 50);
});

test(`a mistake is found however the messages are encoded, or its rule is reported as blind (${CASES.title})`, () => {
  const outcomes = { found: 0, 'in doubt': 0, blind: 0, 'not recognised': 0, 'not triggered': 0 };
  const shown = new Set<Mistake>();
  for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
    const mistake = MISTAKES[seed % MISTAKES.length] as Mistake;
    const { encoded, plain, program } = observe(seed, mistake);
    const [broken] = plain.findings;
    if (broken) shown.add(mistake);
    if (broken === undefined) outcomes['not triggered'] += 1;
    else if (encoded.findings.length > 0) outcomes.found += 1;
    else if (encoded.doubt) outcomes['in doubt'] += 1;
    else if (encoded.cases?.messages === undefined) outcomes['not recognised'] += 1;
    else {
      const { decided, blind = 0 } = encoded.cases.messages[broken.invariant as RuleName] ?? {};
      const problem = `${program}: '${broken.invariant}' was called checked, but ${broken.message}`;
      expect.soft(blind > 0 || decided === 0, problem).toBe(true);
      outcomes.blind += 1;
    }
  }
  process.stdout.write(`Mistakes in ${CASES.runs} encoded Rafts: ${JSON.stringify(outcomes)}\n`);
  expect([...shown].sort()).toEqual(MISTAKES.toSorted());
  // A reader that calls everything blind must not pass.
  expect(outcomes.found).toBeGreaterThan(outcomes.blind);
});
