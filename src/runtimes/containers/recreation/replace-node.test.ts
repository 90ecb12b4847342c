import { expect, test } from 'vitest';
import type { StepReply } from '../../../contract/replacement.ts';
import { replaceNode } from './replace-node.ts';

const DONE: StepReply = { isDone: true, variables: { STATE: 'existing' } };
const UNKNOWN: StepReply = { isDone: false, reason: 'threw: timeout', isDefinite: false };
const REFUSED: StepReply = { isDone: false, reason: 'threw: no', isDefinite: true };
const NEVER = new Promise<StepReply>(() => {});

/** Replaces n1 of three nodes. The last reply is repeated. */
async function replace(...replies: readonly (StepReply | Promise<StepReply>)[]) {
  const calls: string[] = [];
  let [nowMs, asked, isExcused] = [0, 0, false];
  const result = await replaceNode({
    node: 1,
    clock: {
      sleep: async (ms) => {
        nowMs += ms;
      },
    },
    hindrances: {
      begin: () => {
        isExcused = true;
      },
      end: () => {
        isExcused = false;
      },
    },
    isOutOfTime: () => nowMs > 5000,
    listPeers: () => [2, 3],
    ask: async (step, peer) => {
      calls.push(`${step} ${peer}`);
      return replies[Math.min(asked++, replies.length - 1)] ?? NEVER;
    },
    whileDown: (work) => {
      calls.push('kill');
      return work().finally(() => calls.push('start'));
    },
    renew: async ({ STATE }) => void calls.push(`wipe ${STATE}`),
  });
  return { ...result, calls: [...new Set(calls)].join(', '), isExcused };
}

test('a node loses its disk between its enrolment and its start, and a failed step goes to the next peer', async () => {
  expect(await replace(UNKNOWN, DONE)).toEqual({
    outcome: 'replaced',
    calls: 'retireNode 2, retireNode 3, kill, enrollNode 2, wipe existing, start, promoteNode 2',
    isExcused: false,
  });
});

test('it stays as it is if every peer definitely refuses', async () => {
  expect(await replace(REFUSED)).toMatchObject({ outcome: 'refused', isExcused: false });
});

test('after one unknown outcome, no refusal shows that it is still a member', async () => {
  expect(await replace(UNKNOWN, REFUSED)).toMatchObject({
    outcome: 'unfinished',
    calls: 'retireNode 2, retireNode 3',
    isExcused: true,
  });
});

test('no call overtakes one that has not returned', async () => {
  expect(await replace(NEVER, DONE)).toMatchObject({
    outcome: 'unfinished',
    calls: 'retireNode 2',
  });
});

test('it keeps its disk if its successor may not join', async () => {
  expect(await replace(DONE, REFUSED)).toMatchObject({
    outcome: 'unfinished',
    calls: 'retireNode 2, kill, enrollNode 2, enrollNode 3, start',
  });
});
