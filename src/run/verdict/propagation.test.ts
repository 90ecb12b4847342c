import { expect, test } from 'vitest';
import { broadcast } from '../../../workloads/maelstrom/elements.ts';
import { HistoryBuilder } from '../../../workloads/maelstrom/testing/history.ts';
import { register } from '../../../workloads/register/register.ts';
import { measurePropagation } from './propagation.ts';

test('the latency of a message lasts until the last read that missed it', () => {
  // Each event takes a second.
  const history = new HistoryBuilder();
  history.do(1, 'broadcast', 0);
  history.do(1, 'broadcast', 1);
  history.do(1, 'broadcast', 2, 'info');
  history.do(1, 'read', null, 'ok', [0, 1, 2]);
  history.do(2, 'read', null, 'ok', [0]);
  history.do(2, 'read', null, 'fail');
  history.settle();
  history.do(2, 'read', null, 'ok', [0, 1, 2]);
  expect(measurePropagation(history.events, broadcast, 21)).toEqual({
    messages: 21,
    messagesPerOperation: 3,
    // Message 2 was not acknowledged, so its time begins with the first read that returned it.
    stableLatenciesMs: { min: 0, median: 1000, p95: 5000, p99: 5000, max: 5000 },
  });
});

test('a lost message has no latency', () => {
  const history = new HistoryBuilder();
  history.do(1, 'broadcast', 0);
  history.do(1, 'read', null, 'ok', [0]);
  history.do(2, 'read', null, 'ok', []);
  expect(measurePropagation(history.events, broadcast, 0)?.stableLatenciesMs).toBeNull();
});

test('there are no figures for other workloads, or without a count of messages', () => {
  const history = new HistoryBuilder();
  history.do(1, 'broadcast', 0);
  expect(measurePropagation(history.events, register, 5)).toBeNull();
  expect(measurePropagation(history.events, broadcast, undefined)).toBeNull();
});
