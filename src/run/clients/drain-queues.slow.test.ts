import { expect, test } from 'vitest';
import type { Json } from '../../../checker/history/event.ts';
import type { Completion, Invocation } from '../../../workloads/workload.ts';
import { readRecords } from '../records/run-records.ts';
import { type Caller, fakeStore } from '../testing/fake-store.ts';
import { runInFolder } from '../testing/run-in-folder.ts';
import { conclude } from '../verdict/conclude.ts';

const runStore = runInFolder();
const LOAD = { seed: 1, nodes: 3, keys: 1, rate: 50, durationMs: 10_000, faults: [] };

const ok = (value: Json): Completion => ({ type: 'ok', value });
const TIMEOUT: Completion = { type: 'info', value: null, error: 'timeout' };
const DOWN: Completion = { type: 'fail', value: null, error: 'no connection' };

/** Answers in place of a correct queue with these values, or returns undefined to leave it to that. */
type Quirk = (
  operation: Invocation,
  values: Json[],
  caller: Caller,
) => Completion | undefined | Promise<Completion | undefined>;

/** Runs a queue with this quirk, and expects that its folder gives the same verdict. */
async function run(quirk: Quirk, workload = 'total-queue') {
  const values: Json[] = [];
  const answer = async (operation: Invocation, caller: Caller) => {
    const special = await quirk(operation, values, caller);
    if (special !== undefined) return special;
    if (operation.f === 'drain') return ok(values.splice(0));
    if (operation.f === 'dequeue') return ok(values.shift() ?? null);
    values.push(operation.value);
    return ok(operation.value);
  };
  const system = fakeStore(() => answer, { workloads: [workload], hasQueues: true });
  const { folder, verdict } = await runStore({ ...LOAD, workload, system });
  expect(conclude(await readRecords(folder, () => null)).reasons).toEqual(verdict.reasons);
  return verdict;
}

/** Lets the first dequeue that finds a value take it, and answer so. */
function atFirstDequeue(act: (value: Json, values: Json[], caller: Caller) => Completion): Quirk {
  let isDone = false;
  return ({ f }, values, caller) => {
    if (isDone || f !== 'dequeue' || values.length === 0) return undefined;
    isDone = true;
    return act(values.shift() ?? null, values, caller);
  };
}

/** Adds the loss of the value 5 to a quirk. */
function withLoss(quirk: Quirk = () => undefined): Quirk {
  return (operation, ...rest) => (operation.value === 5 ? ok(5) : quirk(operation, ...rest));
}

test('a correct queue is valid after one drain', async () => {
  const { sentence, convergence, phases } = await run(() => undefined);
  expect(sentence).toMatch(/^valid: no value is lost or made up/);
  expect(convergence.detail).toBe('every queue was drained');
  expect(phases.at(-1)?.okReads).toBe(1);
});

test('a lost value is a violation, also if replicas refuse to drain', async () => {
  const refusal = { ...DOWN, error: 'replica', isRefused: true };
  const { sentence } = await run(
    withLoss(({ f }, _, { node }) => (f === 'drain' && node !== 2 ? refusal : undefined)),
  );
  expect(sentence).toMatch(
    /^violation: lost value: in k1, the value 5 never came out, .* n2 drained/,
  );
});

test('a value that is delivered again after 50 s is not lost', async () => {
  const hide = atFirstDequeue((value, values, { clock }) => {
    void clock.sleep(50_000).then(() => values.push(value));
    return TIMEOUT;
  });
  expect((await run(hide)).verdict).toBe('valid');
});

test('a value that a dequeue took without an answer is lost only in total-queue', async () => {
  const total = await run(atFirstDequeue(() => TIMEOUT));
  expect(total.sentence).toMatch(/^violation: .* 1 dequeue with an unknown outcome cannot excuse/);
  const unordered = await run(
    atFirstDequeue(() => TIMEOUT),
    'unordered-queue',
  );
  expect(unordered.verdict).toBe('valid');
  expect(unordered.convergence.detail).toMatch(/1 value never came out/);
});

test('a value that a dequeue returns after its timeout has come out', async () => {
  const late = atFirstDequeue((value, _, { clock }) => ({
    ...TIMEOUT,
    lateAnswer: clock.sleep(5000).then(() => ok(value)),
  }));
  expect((await run(late)).verdict).toBe('valid');
});

test('a value that a connection has fetched ahead comes out when that closes', async () => {
  let held: { value: Json; caller: Caller } | null = null;
  const fetchAhead = atFirstDequeue((value, _, caller) => {
    held = { value, caller };
    return ok(null);
  });
  const { verdict } = await run((operation, values, caller) => {
    if (held?.caller.isConnected === false) {
      values.push(held.value);
      held = null;
    }
    return fetchAhead(operation, values, caller);
  });
  expect(verdict).toBe('valid');
});

test('values that only one node has are not lost', async () => {
  const quirk: Quirk = ({ f }, _, { node }) => (f === 'drain' && node !== 3 ? ok([]) : undefined);
  expect((await run(quirk)).verdict).toBe('valid');
});

test('values that a silent node may have are inconclusive', async () => {
  const { verdict, reasons } = await run(({ f }, _, { node }) =>
    f === 'drain' ? (node === 3 ? DOWN : ok([])) : undefined,
  );
  expect(verdict).toBe('inconclusive');
  expect(reasons.join()).toMatch(/n3 gave no answer to a drain of k1 .* and may hold the/);
});

test('a drain may take much longer than an operation', async () => {
  const { verdict } = await run(async ({ f }, _, { clock, timeoutMs }) => {
    if (f !== 'drain') return undefined;
    await clock.sleep(Math.min(25_000, timeoutMs));
    return timeoutMs < 25_000 ? TIMEOUT : undefined;
  });
  expect(verdict).toBe('valid');
});

test('a drain that fails half-way makes the run inconclusive', async () => {
  let drains = 0;
  const { verdict, reasons } = await run(({ f }, values) => {
    if (f !== 'drain' || ++drains > 1) return undefined;
    values.splice(0, 3);
    return TIMEOUT;
  });
  expect(verdict).toBe('inconclusive');
  expect(reasons.join()).toMatch(/which may have taken the 3 missing values/);
});

test('without a drain that succeeds, a run is neither valid nor a violation', async () => {
  const fail: Quirk = ({ f }) => (f === 'drain' ? DOWN : undefined);
  expect((await run(fail)).verdict).toBe('inconclusive');
  expect((await run(withLoss(fail))).verdict).toBe('inconclusive');
});
