import { expect, onTestFinished, test, vi } from 'vitest';
import { HarnessError } from '../../../../base/errors.ts';
import { skipsWithoutLinux } from '../../../../base/testing/skip.ts';
import { compileProgram } from '../wasi/read-program.ts';
import { assemble, sleep } from '../wasi/testing/assemble.ts';
import { PendingInput } from './input-buffer.ts';
import type { Instruction } from './messages.ts';

const CLOCKS = { nowNs: 0, monotonicNs: 0, rate: 1, wallMinusMonotonicMs: 0 };
const START: Instruction = { kind: 'start', program: { args: [], env: {}, seed: 1 } };

// Elsewhere it takes a minute.
test.skipIf(skipsWithoutLinux('a dead thread'))(
  'the simulator does not wait for a dead thread',
  async () => {
    const thread = (await compileProgram(assemble(sleep(1e9)), 'test.wasm')).take();
    expect(thread.run(START, CLOCKS, new PendingInput())).toMatchObject({
      request: { kind: 'wait' },
    });
    await thread.end();
    const instruction: Instruction = { kind: 'continue', answer: null };
    expect(thread.run(instruction, CLOCKS, new PendingInput())).toMatchObject({ what: 'crashed' });
  },
);

test('a thread that never starts is a failure of the machine, not an endless loop', async () => {
  const thread = (await compileProgram(assemble(sleep(1e9)), 'test.wasm')).take();
  await thread.end();
  const wait = vi.spyOn(Atomics, 'wait').mockReturnValue('timed-out');
  onTestFinished(() => wait.mockRestore());
  expect(() => thread.run(START, CLOCKS, new PendingInput())).toThrow(HarnessError);
});
