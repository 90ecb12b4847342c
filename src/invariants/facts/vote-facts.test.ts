import { describe, expect, it } from 'vitest';
import { append, durable, role, START, type Trace, vote } from '../testing/traces.ts';
import { tracesFolder } from '../testing/traces-folder.ts';

const traces = tracesFolder();
const { check } = traces;

const broken = (...nodes: Trace[]) => check(...nodes).findings.map(({ invariant }) => invariant);

describe('the election restriction', () => {
  it('nobody votes for a candidate with an older or shorter log', () => {
    const candidate = (lastTerm: number, lastIndex: number): Trace => [
      [4, role('candidate', lastTerm, lastIndex)],
    ];
    // The log ends with entry 2 of term 2.
    const voter: Trace = [
      [2, append([1, 1, 'a'], [2, 2, 'b'])],
      [4, vote(4, 1)],
    ];
    expect(broken(candidate(2, 2), voter)).toEqual([]);
    expect(broken(candidate(3, 1), voter)).toEqual([]);
    expect(broken(candidate(2, 1), voter)).toEqual(['election restriction']);
    expect(check(candidate(1, 9), voter).findings).toMatchObject([
      {
        message:
          'n2 voted for n1 in term 4, whose log was behind its own: that log ended with entry 9 of term 1, and its own with entry 2 of term 2',
        events: [{ ev: 'role' }, { ev: 'vote' }],
      },
    ]);
  });

  it('what counts is the log when the voter decided', () => {
    const candidate: Trace = [[4, role('candidate', 1, 1)]];
    const grows: Trace = [
      [1, append([1, 1, 'a'])],
      [4, append([2, 4, 'b'])],
      [4, vote(4, 1)],
    ];
    const shrinks: Trace = [
      [2, append([1, 1, 'a'], [2, 2, 'b'])],
      [4, { ev: 'truncate', from: 2 }],
      [4, vote(4, 1)],
    ];
    const loses: Trace = [
      [2, append([1, 1, 'a'])],
      [2, durable(1, 2)],
      [2, append([2, 2, 'b'])],
      [5, role('follower')],
      [2, { ...START, lastIndex: 1, lastTerm: 1 }],
      [4, vote(4, 1)],
    ];
    for (const voter of [grows, shrinks, loses]) expect(broken(candidate, voter)).toEqual([]);
  });
});
