import { describe, expect, test } from 'vitest';
import { planLayout } from './names.ts';

const layout = planLayout('2026-11-23T10.00_A', [1, 2, 3], 2);

describe('planLayout', () => {
  test('there are at most ten client hosts, and compose accepts the project’s name', () => {
    expect(planLayout('x', [1], 500).clientHosts).toHaveLength(10);
    expect(planLayout('x', [1], 0).clientHosts).toEqual(['c1']);
    expect(layout.project).toBe('splitbrain-2026-11-23t10-00_a');
  });
});
