import { expect, test } from 'vitest';
import type { Advice } from '../../contract/trace-check.ts';
import { operationsOf } from '../data/operations.ts';
import { Scene } from '../explorer/scene.ts';
import { dataOf } from '../testing/html.ts';
import { renderStored } from '../testing/render.ts';
import { validRun } from '../testing/runs.ts';
import { describeCause, findCitations } from './cause.ts';

test('a cause cannot cite a message that had not arrived by the wrong event', () => {
  const data = dataOf(renderStored(validRun({ operations: 10 })));
  const notes = [
    { atNs: 10, node: 1, text: 'sends', message: 0, clue: 0, details: [] },
    { atNs: 30, node: 2, text: 'errs', details: [] },
  ];
  const focus = { title: '', verdict: '', momentsNs: [], steps: [{ note: 1, isWrong: true }] };
  const countCited = (arrivalsNs: readonly number[] | null) => {
    const messages = [{ atNs: 10, from: 1, to: 2, body: '{}', arrivalsNs }];
    const scene = new Scene({ ...data, notes, focus, records: { ...data.records, messages } });
    return findCitations(scene, [], { rule: '', look: '', cited: [{ clue: 0 }] }).length;
  };
  expect([[20, 40], null, [40], []].map(countCited)).toEqual([1, 1, 0, 0]);
});

test('a cause that is not about a step says which event it means, and when', () => {
  const run = validRun({ operations: 10 });
  const operations = operationsOf(run.events);
  const notes = [{ atNs: 2e9, node: 1, text: 'votes twice', clue: 0, details: [] }];
  const steps = [{ operation: 5, isWrong: true }];
  const focus = { title: '', verdict: '', momentsNs: [], steps };
  const scene = new Scene({ ...dataOf(renderStored(run)), notes, focus });
  const cite = (at: number) => ({ operation: operations[at]?.index ?? -1 });
  const describe = (advice: Partial<Advice>) =>
    describeCause(scene, operations, { rule: '', look: 'It errs.', ...advice });
  expect(describe({ cited: [cite(5)] })).toBe('It errs.');
  expect(describe({ cited: [{ clue: 0 }], subject: cite(5) })).toBe('It errs.');
  expect(describe({ cited: [{ clue: 0 }] })).toBe(
    'It errs. This refers to an event at 2.000 s that the steps do not show: n1 votes twice.',
  );
  const other = `at ${scene.formatTime(scene.getAnswerNs(2))} that the steps do not show: ${scene.data.operations.text[2]} on `;
  expect(describe({ cited: [cite(2), cite(5)] })).toContain(other);
  expect(describe({ cited: [cite(5)], subject: cite(2) })).toContain(other);
  expect(describe({ cited: [] })).toBeUndefined();
});
