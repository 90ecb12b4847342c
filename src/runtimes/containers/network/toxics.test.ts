import { describe, expect, test } from 'vitest';
import { findStreams } from './toxics.ts';

describe('findStreams', () => {
  test('requests flow upstream on the sender’s connections, replies downstream on the receiver’s', () => {
    expect(findStreams([{ from: 1, to: 2, carries: 'both' }])).toEqual([
      { proxy: 'n1-n2', stream: 'upstream' },
      { proxy: 'n2-n1', stream: 'downstream' },
    ]);
    expect(findStreams([{ from: 1, to: 2, carries: 'replies' }])).toEqual([
      { proxy: 'n2-n1', stream: 'downstream' },
    ]);
  });

  test('nodes never connect to a client', () => {
    expect(findStreams([{ from: 'c1', to: 2, carries: 'both' }])).toEqual([
      { proxy: 'c1-n2', stream: 'upstream' },
    ]);
    expect(findStreams([{ from: 2, to: 'c1', carries: 'both' }])).toEqual([
      { proxy: 'c1-n2', stream: 'downstream' },
    ]);
  });

  test('each stream is listed once', () => {
    const streams = findStreams([
      { from: 1, to: 2, carries: 'both' },
      { from: 1, to: 2, carries: 'requests' },
    ]);
    expect(streams).toHaveLength(2);
  });
});
