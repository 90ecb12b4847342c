import { describe, expect, it } from 'vitest';
import { addedVoters, applyChange, type MembershipChange } from './membership.ts';

const THREE = { voters: [1, 2, 3], outgoing: [], learners: [4, 5] };

describe('a membership change', () => {
  it.each<[MembershipChange, { voters: number[]; learners: number[] }]>([
    [
      { type: 'addLearner', node: 6 },
      { voters: [1, 2, 3], learners: [4, 5, 6] },
    ],
    [
      { type: 'promote', node: 4 },
      { voters: [1, 2, 3, 4], learners: [5] },
    ],
    [
      { type: 'remove', node: 2 },
      { voters: [1, 3], learners: [4, 5] },
    ],
    [
      { type: 'remove', node: 5 },
      { voters: [1, 2, 3], learners: [4] },
    ],
    [
      { type: 'replace', node: 1, by: 5 },
      { voters: [2, 3, 5], learners: [4] },
    ],
    [
      { type: 'setVoters', voters: [5, 4, 1, 4] },
      { voters: [1, 4, 5], learners: [] },
    ],
  ])('%o is possible', (change, target) => {
    expect(applyChange(THREE, change)).toEqual(target);
  });

  it.each<[MembershipChange, string]>([
    [{ type: 'addLearner', node: 1 }, 'already_voter'],
    [{ type: 'addLearner', node: 4 }, 'already_learner'],
    [{ type: 'promote', node: 1 }, 'already_voter'],
    [{ type: 'promote', node: 6 }, 'not_learner'],
    [{ type: 'remove', node: 6 }, 'not_member'],
    [{ type: 'replace', node: 4, by: 5 }, 'not_voter'],
    [{ type: 'replace', node: 1, by: 2 }, 'already_voter'],
    [{ type: 'replace', node: 1, by: 6 }, 'not_learner'],
    [{ type: 'setVoters', voters: [1, 2, 6] }, 'not_learner'],
    [{ type: 'setVoters', voters: [3, 2, 1] }, 'unchanged'],
    [{ type: 'setVoters', voters: [] }, 'last_voter'],
  ])('%o is refused', (change, refusal) => {
    expect(applyChange(THREE, change)).toBe(refusal);
  });

  it('never removes the last voter', () => {
    const single = { voters: [1], outgoing: [], learners: [2] };
    expect(applyChange(single, { type: 'remove', node: 1 })).toBe('last_voter');
    expect(applyChange(single, { type: 'replace', node: 1, by: 2 })).toEqual({
      voters: [2],
      learners: [],
    });
  });

  it('lists the servers that become voters', () => {
    expect(addedVoters(THREE, { voters: [1, 4, 5], learners: [] })).toEqual([4, 5]);
  });
});
