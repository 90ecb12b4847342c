import { expect, test } from 'vitest';
import { whySilent } from './wait-for-nodes.ts';

test('a node that is silent on an open port may serve clients on its other ports', () => {
  expect(whySilent('db1', 4002, new Set([4003, 4002, 4001]), 'socket closed')).toBe(
    ", because the client's leads failed: socket closed. If db1 serves clients on 4001 or 4003, correct 'port' in " +
      'splitbrain.yaml',
  );
  expect(whySilent('db1', 4002, new Set([4002]), 'no field')).toBe(
    ", because the client's leads failed: no field",
  );
});

test('nothing is known about a node that has not opened its port yet', () => {
  expect(whySilent('db1', 4002, new Set([4001]), 'socket closed')).toBe('');
});
