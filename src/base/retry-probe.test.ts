import { expect, test, vi } from 'vitest';
import { HarnessError, NoAnswerError } from './errors.ts';
import { retryProbe } from './retry-probe.ts';

const silence = new NoAnswerError('no answer');

test('a probe that times out is tried again', async () => {
  const probe = vi.fn().mockRejectedValueOnce(silence).mockResolvedValue('yes');
  expect(await retryProbe(probe)).toBe('yes');
});

test('after three timeouts, the error names the timeout and not a guessed cause', async () => {
  const probe = vi.fn().mockRejectedValue(new HarnessError('needs root', { cause: silence }));
  await expect(retryProbe(probe)).rejects.toEqual(new NoAnswerError('no answer (3 tries)'));
  expect(probe).toHaveBeenCalledTimes(3);
});

test('a refusal is an answer', async () => {
  const probe = vi.fn().mockRejectedValue(new HarnessError('not supported'));
  await expect(retryProbe(probe)).rejects.toThrow('not supported');
  expect(probe).toHaveBeenCalledOnce();
});
