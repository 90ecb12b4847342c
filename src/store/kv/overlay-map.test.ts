import { describe, expect, it } from 'vitest';
import { OverlayMap } from './overlay-map.ts';

describe('a map that can be captured', () => {
  it('merges changes only with later changes, not when a capture is released', () => {
    const map = new OverlayMap<number, number>();
    map.capture();
    for (let k = 0; k < 10; k++) map.set(k, k);
    map.release();
    map.set(100, 100);
    const entries = [...map.capture()];
    expect(entries).toHaveLength(11);
    expect(() => map.capture()).toThrow('another capture is in progress');
  });
});
