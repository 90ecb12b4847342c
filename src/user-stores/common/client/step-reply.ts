import { z } from 'zod';
import type { ReplacementStep, StepReply } from '../../../contract/replacement.ts';
import { errorText } from './session/client-error.ts';

const variables = z.record(z.string().regex(/^[^=\s]+$/), z.string());

/**
 * Calls a step of a replacement. A disk depends on the answer, so nothing but a clear yes counts.
 */
export async function readStepReply(
  step: ReplacementStep,
  call: () => unknown,
): Promise<StepReply> {
  try {
    const answer = await call();
    if (answer === true) return { isDone: true, variables: {} };
    const { data } = variables.safeParse(answer);
    if (step === 'enrollNode' && data !== undefined) return { isDone: true, variables: data };
    const expected = step === 'enrollNode' ? 'true or an object of strings' : 'true';
    return { isDone: false, reason: `did not return ${expected}`, isDefinite: false };
  } catch (error) {
    const isDefinite = Object(error).definite === true;
    return { isDone: false, reason: `threw: ${errorText(error)}`, isDefinite };
  }
}
