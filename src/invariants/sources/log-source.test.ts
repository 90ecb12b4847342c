import { expect, test } from 'vitest';
import { checkObserved } from '../check-traces.ts';
import { type LogLineReader, readLogEvents } from './log-source.ts';

const NAMES = ['a', 'b', 'c'];
const parseJson: LogLineReader = (line) => (line.startsWith('{') ? JSON.parse(line) : null);

/** @param logs of each node, with the objects that its lines are read as */
function check(logs: readonly (readonly object[])[], readLine = parseJson) {
  const date = (second: number) => new Date(1000 * second).toISOString();
  const lines = logs.map((log) =>
    ['noise', ...log.map((record) => JSON.stringify(record))].map(
      (line, i) => `${date(i)} ${line}`,
    ),
  );
  const events = readLogEvents(new Map(lines.map((log, i) => [i + 1, log])), readLine, NAMES);
  return checkObserved(events, {
    nodes: [1, 2, 3],
    nodeNames: NAMES,
    hasTrueTime: false,
    isComplete: true,
  });
}

const START = { started: true };
const vote = (votedFor: string) => ({ term: 2, votedFor });

test('two votes in a term are a violation, also for a node that is known by its id', () => {
  const { findings } = check([[START, vote('b'), vote('3f')], [START], [START, { id: '3f' }]]);
  expect(findings.map(({ message }) => message)).toEqual(['a voted for both b and c in term 2']);
});

test('a crash may undo a term or a vote that was only logged', () => {
  const log = [START, vote('b'), START, { term: 1 }, vote('c')];
  const { findings, rules } = check([log, [START], [START]]);
  expect(findings).toEqual([]);
  expect(rules).toEqual({ logs: ['terms never decrease', 'one vote per term'] });
});

test('a replaced node starts again at term 0 under another id, and fewer members need fewer votes', () => {
  const replaced = [START, { id: 'old' }, vote('b'), START, { id: 'new', term: 0 }, vote('c')];
  const alone = [START, { term: 3, role: 'candidate', votedFor: 'b' }, { term: 3, role: 'leader' }];
  const later = { term: 4, votedFor: 'new' };
  expect(check([[...replaced, later], alone, [START, later]]).findings).toEqual([]);
});

test('if the function reports no starts, only leaders are checked', () => {
  const leads = { term: 2, role: 'leader' };
  const { findings, rules } = check([[vote('b'), vote('c')], [leads], [{ term: 1 }, leads]]);
  expect(findings.map(({ message }) => message)).toEqual(['b and c were both elected in term 2']);
  expect(rules).toEqual({ logs: ['election safety'] });
});

test.each<[LogLineReader, string]>([
  [JSON.parse, "raftEvent threw 'Unexpected token"],
  [() => ({ epoch: 3 }), 'raftEvent must return null or an object with some of id, started,'],
  [async () => null, 'raftEvent must return null or an object'],
  [() => ({ term: '3' }), 'but term is not a whole number, for this line: noise'],
])('a mistake of the function is named, with the line: %#', (readLine, message) => {
  expect(() => check([[], [], []], readLine)).toThrow(message);
});
