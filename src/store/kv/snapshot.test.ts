import { describe, expect, it } from 'vitest';
import type { Capture } from './snapshot.ts';
import { KvStore } from './store.ts';

function readOut(capture: Capture): string[] {
  const lines: string[] = [];
  for (let slice = capture.next(2); slice !== null; slice = capture.next(2)) lines.push(...slice);
  return lines;
}

describe('§7 a snapshot of the store', () => {
  it('contains the results of sessions, so that repeated commands are not applied', () => {
    const store = new KvStore();
    store.apply(1, { command: { op: 'open' } });
    const append = { op: 'append', key: 'x', value: 1 } as const;
    const first = store.apply(2, { session: 1, seq: 1, command: append });
    const restored = KvStore.restore(readOut(store.capture()));
    expect(restored.apply(3, { session: 1, seq: 1, command: append })).toEqual(first);
    expect(restored.get('x')).toEqual([1]);
  });

  it('can be taken again once the last one is read or released', () => {
    const store = new KvStore();
    const capture = store.capture();
    expect(() => store.capture()).toThrow('another capture is in progress');
    capture.release();
    readOut(store.capture());
    expect(store.capture().next(1)).toHaveLength(1);
    expect(capture.next(1)).toBeNull();
  });

  it.each([
    ['no lines', [], /damaged: its 0 lines/],
    ['a header with another format', ['{"format":1}'], /line 1 .* does not have format 3/],
    ['an incomplete line', ['{"format":3,"stateHash":"0"}', '{"key":'], /line 2 .* is not JSON/],
    ['an unknown line', ['{"format":3,"stateHash":"0"}', '{}'], /line 2 .* does not have format 3/],
    [
      'a missing line',
      ['{"format":3,"stateHash":"00000000000000ff","timeMs":0}'],
      /header says 0+ff/,
    ],
  ])('is refused if it has %s', (_what, lines, message) => {
    expect(() => KvStore.restore(lines)).toThrow(message);
  });
});
