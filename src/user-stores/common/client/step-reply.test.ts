import { expect, test } from 'vitest';
import { readStepReply } from './step-reply.ts';

test.each([undefined, false, 'ok', 1, {}])('%j does not confirm a removal', async (answer) => {
  expect(await readStepReply('retireNode', () => answer)).toMatchObject({
    isDone: false,
    isDefinite: false,
  });
});

test('an enrolment may return variables, but no other object', async () => {
  const variables = { STATE: 'existing' };
  expect(await readStepReply('enrollNode', () => variables)).toEqual({ isDone: true, variables });
  expect(await readStepReply('enrollNode', () => new Response())).toMatchObject({ isDone: false });
});
