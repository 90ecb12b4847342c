import { expect, test } from 'vitest';
import type { Json } from '../../../checker/core/history/event.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { refuse, serve } from '../../testing/virtual/server.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { NoConnectionError } from '../../user-stores/common/client/user-client.ts';
import { readRecords } from '../records/run-records.ts';
import { conclude } from '../verdict/conclude.ts';

type Answer = NonNullable<Flaws['answer']>;
type Request = Parameters<Answer>[0];

const CORRECT: Answer = (_, proceed) => proceed();

function loseAnswer(): never {
  throw new Error('connection reset');
}

function beDown(): never {
  throw new NoConnectionError('refused');
}

/** Runs a queue that answers so, and expects that its folder gives the same verdict. */
async function run(answer: Answer, workload = 'total-queue') {
  const store = new VirtualStore({
    keys: { workload },
    offers: ['enqueue', 'dequeue', 'drain'],
    flaws: { answer },
  });
  const { folder, verdict } = await store.run({ keys: 1, durationMs: 10_000 });
  expect(conclude(await readRecords(folder, () => null)).reasons).toEqual(verdict.reasons);
  return verdict;
}

/** Lets the first dequeue that finds a value take it, and answer so. */
function atFirstDequeue(act: (value: Json, request: Request) => ReturnType<Answer>): Answer {
  let isDone = false;
  return async (request, proceed) => {
    const value = await proceed();
    if (isDone || request.f !== 'dequeue' || value === null) return value;
    isDone = true;
    return await act(value, request);
  };
}

/** Adds the loss of the value 5. */
function withLoss(answer: Answer): Answer {
  return (request, proceed) => (request.value === 5 ? null : answer(request, proceed));
}

const putBack = (value: Json, request: Request) => serve({ ...request, f: 'enqueue', value });

test('a correct queue is valid after one drain', async () => {
  const { sentence, convergence, phases } = await run(CORRECT);
  expect(sentence).toMatch(/^valid: no value is lost or made up/);
  expect(convergence.detail).toBe('every queue was drained');
  expect(phases.at(-1)?.okReads).toBe(1);
});

test('a lost value is a violation, also if replicas refuse to drain', async () => {
  const { sentence } = await run(
    withLoss(({ f, replica: { node } }, proceed) =>
      f === 'drain' && node !== 2 ? refuse('replica') : proceed(),
    ),
  );
  expect(sentence).toMatch(
    /^violation: lost value: in k1, the value 5 never came out, .* n2 drained/,
  );
});

test('a value that is delivered again after 50 s is not lost', async () => {
  const hide = atFirstDequeue((value, request) => {
    void request.set.machine.sleep(50_000).then(() => putBack(value, request));
    return loseAnswer();
  });
  expect((await run(hide)).verdict).toBe('valid');
});

test('a value that a dequeue took without an answer is lost only in total-queue', async () => {
  const total = await run(atFirstDequeue(loseAnswer));
  expect(total.sentence).toMatch(/^violation: .* 1 dequeue with an unknown outcome cannot explain/);
  const unordered = await run(atFirstDequeue(loseAnswer), 'unordered-queue');
  expect(unordered.verdict).toBe('valid');
  expect(unordered.convergence.detail).toMatch(/1 value never came out/);
});

test('a value that a dequeue returns after its timeout has come out', async () => {
  const late = atFirstDequeue((value, { set }) => set.machine.sleep(5000).then(() => value));
  expect((await run(late)).verdict).toBe('valid');
});

test('a value that a connection has fetched ahead comes out when that closes', async () => {
  const { verdict } = await run(
    atFirstDequeue((value, request) => {
      const { set, caller } = request;
      void set.machine.until(() => !caller.isOpen)?.then(() => putBack(value, request));
      return null;
    }),
  );
  expect(verdict).toBe('valid');
});

test('values that only one node has are not lost', async () => {
  const quirk: Answer = ({ f, replica: { node } }, proceed) =>
    f === 'drain' && node !== 3 ? [] : proceed();
  expect((await run(quirk)).verdict).toBe('valid');
});

test('values that a silent node may have are inconclusive', async () => {
  const { verdict, reasons } = await run(({ f, replica: { node } }, proceed) =>
    f === 'drain' ? (node === 3 ? beDown() : []) : proceed(),
  );
  expect(verdict).toBe('inconclusive');
  expect(reasons.join()).toMatch(/n3 gave no answer to a drain of k1 .* and may hold the/);
});

test('a drain may take much longer than an operation', async () => {
  const { verdict } = await run(({ f, set }, proceed) =>
    f === 'drain' ? set.machine.sleep(25_000).then(proceed) : proceed(),
  );
  expect(verdict).toBe('valid');
});

test('a drain that fails half-way makes the run inconclusive', async () => {
  let drains = 0;
  const { verdict, reasons } = await run(async (request, proceed) => {
    if (request.f !== 'drain' || ++drains > 1) return await proceed();
    for (let i = 0; i < 3; i++) await serve({ ...request, f: 'dequeue' });
    return loseAnswer();
  });
  expect(verdict).toBe('inconclusive');
  expect(reasons.join()).toMatch(/which may have taken the 3 missing values/);
});

test('without a drain that succeeds, a run is neither valid nor a violation', async () => {
  const fail: Answer = ({ f }, proceed) => (f === 'drain' ? beDown() : proceed());
  expect((await run(fail)).verdict).toBe('inconclusive');
  expect((await run(withLoss(fail))).verdict).toBe('inconclusive');
});
