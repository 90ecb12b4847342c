import { expect, test } from 'vitest';
import { explainUnusedClocks, hasSkewedGoProgram } from './clocks.ts';

const SERVER = 'began\t/server\t\n';
const HELPER = 'began\t/gosu\t\nended\t\t\n';
const STATIC = 'static\t/db\t\n';

test('a node that has read no clock yet is accepted only while a Go program has its clocks', () => {
  expect([SERVER, HELPER + SERVER].map(hasSkewedGoProgram)).toEqual([true, true]);
  expect(['', HELPER, SERVER + STATIC].map(hasSkewedGoProgram)).toEqual([false, false, false]);
  expect(explainUnusedClocks(STATIC + HELPER)).toContain('Link /db dynamically');
});
