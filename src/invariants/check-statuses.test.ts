import { expect, test } from 'vitest';
import { randomCases } from '../../checker/testing/random-cases.ts';
import { Random } from '../base/random.ts';
import { checkStatuses, type StatusPoll } from './check-statuses.ts';

/** `1 leads 2 10/8` is node 1 as the leader of term 2, with last index 10 and commit index 8. */
function parse(...lines: readonly string[]): readonly StatusPoll[] {
  return lines.map((line, atNs) => {
    const [node, role, term, lastIndex, commitIndex, incarnation = 1] = line.split(/[ /]/);
    const numbers = Object.entries({ node, term, lastIndex, commitIndex, incarnation });
    const poll = Object.fromEntries(numbers.map(([name, value]) => [name, Number(value)]));
    return { ...poll, atNs, leads: role === 'leads' } as StatusPoll;
  });
}

const twice = (line: string) => [line, line];
const OLD = twice('1 leads 1 10/8');

test.each([
  ['a successor with all committed entries', [...OLD, ...twice('2 leads 2 8/5')], []],
  ['a short successor', [...OLD, ...twice('2 leads 2 7/5')], ['leader completeness']],
  ['a commit that is seen later', [...twice('2 leads 2 7/5'), ...OLD], ['leader completeness']],
  ['a deposed leader', [...twice('2 leads 2 20/20'), ...OLD], []],
  ['a short follower', [...OLD, ...twice('2 follows 2 0/0')], []],
  ['two leaders of a term', [...OLD, ...twice('2 leads 1 10/8')], ['election safety']],
  ['an old role with a new term', [...OLD, '1 leads 2 10/8', ...twice('2 leads 2 10/8')], []],
  ['an old term with a new commit', [...OLD, '1 follows 1 30/30', ...twice('2 leads 2 9/8')], []],
  ['one short answer', [...OLD, '2 leads 2 0/0', '2 leads 2 9/8'], []],
  ['answers of two processes', [...OLD, '2 leads 1 10/8 1', '2 leads 1 10/8 2'], []],
  ['indexes that count differently', [...twice('1 leads 1 7/8'), ...twice('2 leads 2 7/5')], []],
])('with %s', (_, lines, rules) => {
  const { findings } = checkStatuses(parse(...lines), undefined);
  expect(findings.map(({ invariant }) => invariant)).toEqual(rules);
});

test('counts each leader once, and names both answers', () => {
  const lines = [...OLD, ...OLD, ...twice('2 leads 2 7/5')];
  expect(checkStatuses(parse(...lines), ['a', 'b'])).toMatchObject({
    cases: { 'election safety': { decided: 2 }, 'leader completeness': { decided: 1 } },
    findings: [{ message: expect.stringMatching(/^b led term 2 .* entry 7, although a .* 8/) }],
    clues: [{ node: 1 }, { node: 2, isWrong: true }],
  });
});

/** The polls of a correct Raft that moves on while it reads its fields, always in one order. */
function pollRacingNodes(random: Random): readonly StatusPoll[] {
  const nodes = [1, 2, 3].map((node) => ({
    node,
    leads: false,
    term: 0,
    lastIndex: 0,
    commitIndex: 0,
  }));
  let [term, committed] = [0, 0];
  const move = () => {
    const [own, leader] = [random.pick(nodes), nodes.find((one) => one.leads && one.term === term)];
    if (random.chance(20) && own.lastIndex >= committed)
      Object.assign(own, { leads: true, term: ++term });
    else if (own === leader) {
      own.lastIndex += random.int(4);
      if (random.chance(50)) committed = own.commitIndex = own.lastIndex;
    } else if (leader && random.chance(50))
      Object.assign(own, leader, { node: own.node, leads: false });
  };
  const order = random.shuffle(['leads', 'term', 'lastIndex', 'commitIndex'] as const);
  return Array.from({ length: 200 }, (_, atNs) => {
    const own = random.pick(nodes);
    const fields = order.map((field) => {
      if (random.chance(50)) move();
      return [field, own[field]];
    });
    return { atNs, node: own.node, incarnation: 1, ...Object.fromEntries(fields) };
  });
}

test('never accuses a correct Raft that changes while it answers', () => {
  const { seed, runs } = randomCases(5000, 1);
  let decided = 0;
  for (let at = seed; at < seed + runs; at++) {
    const { findings, cases } = checkStatuses(pollRacingNodes(new Random(at)), undefined);
    expect(findings, `seed ${at}`).toEqual([]);
    decided += cases['leader completeness']?.decided ?? 0;
  }
  expect(decided).toBeGreaterThan(runs);
});
