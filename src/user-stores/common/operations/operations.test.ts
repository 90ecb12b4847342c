import { afterAll, describe, expect, it } from 'vitest';
import type { Json } from '../../../../checker/core/history/event.ts';
import { findWorkload } from '../../../../workloads/own/own.ts';
import type { Completion, Invocation } from '../../../../workloads/workload.ts';
import { UsageError } from '../../../base/errors.ts';
import { Random } from '../../../base/random.ts';
import { temporaryFolder } from '../../../cli/testing/command.ts';
import { deriveTimeouts } from '../timeouts.ts';
import { checkOperations } from './check-operations.ts';
import { loadOperations } from './load-operations.ts';
import { writeModule } from './testing/modules.ts';

const { path: folder, remove } = temporaryFolder();
afterAll(remove);

const generating = (body: string) => ({ generate: `export const generate = ${body};` });

describe('a module of operations', () => {
  it.each([
    [{ model: '' }, 'exports no model as its default. Write: export default'],
    [{ generate: '' }, "exports no function 'generate'. Write: export const generate"],
    [{ generate: "throw new Error('at once');" }, 'at once'],
    [generating("() => ({ f: 'a' }); export const read = 1"), "'read' must be the name"],
    [generating('({ answered }) => answered[0].f'), 'also while `answered` is empty'],
    [generating("() => 'put'"), "returned 'put'. Return a name and a value"],
    [generating("() => ({ f: 'put', input: 1 })"), 'Return a name and a value'],
    [generating("async () => ({ f: 'put' })"), 'Remove `async`'],
    [generating("() => ({ f: 'txn' })"), 'reserved for transactions'],
    [generating("() => ({ f: 'put', key: 'x' })"), 'Leave out the key'],
    [generating("() => ({ f: 'put', value: 1n })"), 'one that JSON can hold'],
  ])('with %j is refused, with its file and the fix', async (changes, message) => {
    const error = await loadOperations(writeModule(folder, changes)).catch((caught) => caught);
    expect(error).toBeInstanceOf(UsageError);
    expect(error.message).toMatch(/^\S*operations\.mjs/);
    expect(error.message).toContain(message);
  });

  it('has a hash that depends on its imports, but not on its folder', async () => {
    const hash = async (changes = {}) =>
      (await loadOperations(writeModule(folder, changes))).digest;
    expect(await hash()).toBe(await hash());
    expect(await hash({ step: '(now) => now' })).not.toBe(await hash());
  });

  it('draws from the seed, and sees what was answered on its key', async () => {
    const generate = `export const read = 'get';
      export const generate = ({ random, process, answered }) =>
        ({ f: 'put', value: { drawn: random.int(1e6), process, answered } });`;
    const own = await loadOperations(writeModule(folder, { generate }));
    const draw = (seed: number) => {
      const generator = findWorkload('own', own).generator(new Random(seed), { keys: 1 });
      generator.completed(generator.next(1, 'reads'), { type: 'ok', value: 7 });
      generator.completed(generator.next(2, 'reads'), { type: 'fail', value: null });
      return generator.next(3, 'writes');
    };
    const answered = [{ process: 1, f: 'get', input: null, output: 7 }];
    expect(draw(1)).toMatchObject({ f: 'put', key: 'k1', value: { process: 3, answered } });
    expect(draw(1)).toEqual(draw(1));
    expect(draw(2)).not.toEqual(draw(1));
  });
});

describe('doctor', () => {
  async function findProblem(change: (outcome: Completion, f: string) => Completion, parts = {}) {
    let stored: Json = null;
    const invoke = async ({ f, value }: Invocation) => {
      if (f === 'write') stored = value;
      return change({ type: 'ok', value: stored }, f);
    };
    const definition = { operations: writeModule(folder, parts), timeouts: deriveTimeouts(1000) };
    return (await checkOperations({ session: () => ({ invoke }) }, definition))?.problem;
  }

  it('accepts a client that fits the model', async () => {
    expect(await findProblem((outcome) => outcome)).toBeNull();
  });

  it('finds answers in another form than the model expects', async () => {
    expect(await findProblem(({ type, value }) => ({ type, value: String(value) }))).toMatch(
      /operations\.mjs: the model refuses the answers to one client/,
    );
  });

  it('finds an operation that always fails', async () => {
    const failed = { type: 'fail', value: null, error: 'unknown command' } as const;
    expect(await findProblem((outcome, f) => (f === 'write' ? failed : outcome))).toMatch(
      /^'write' never succeeded in \d+ attempts: unknown command/,
    );
  });

  it('finds a model that throws', async () => {
    expect(await findProblem((outcome) => outcome, { step: '(now) => now.size' })).toMatch(
      /operations\.mjs: model 'lock': step for .* failed/,
    );
  });
});
