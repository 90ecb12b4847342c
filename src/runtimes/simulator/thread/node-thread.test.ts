import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { compileProgram } from '../wasi/read-program.ts';
import { assemble, sleep } from '../wasi/testing/assemble.ts';
import { PendingInput } from './input-buffer.ts';
import type { Instruction } from './messages.ts';

const CLOCKS = { nowNs: 0, monotonicNs: 0, rate: 1, wallMinusMonotonicMs: 0 };
const START: Instruction = { kind: 'start', program: { args: [], env: {}, seed: 1 } };

// Elsewhere it takes a minute.
test.skipIf(!existsSync('/proc/thread-self'))(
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
