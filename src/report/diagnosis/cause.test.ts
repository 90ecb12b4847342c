import { expect, test } from 'vitest';
import { Scene } from '../explorer/scene.ts';
import { dataOf } from '../testing/html.ts';
import { renderStored } from '../testing/render.ts';
import { validRun } from '../testing/runs.ts';
import { findCitations } from './cause.ts';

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
