import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { HarnessError } from '../../../../base/errors.ts';
import { FakeKubectl } from '../testing/fake-kubectl.ts';
import { PortForward } from './port-forward.ts';

const silent = createServer((socket) => socket.on('error', () => {}));
beforeAll(() => once(silent.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void silent.close());
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

function setUp() {
  const kubectl = new FakeKubectl();
  const errors: Error[] = [];
  const forward = new PortForward({ kubectl, pod: 'db-0', port: 80, fail: (e) => errors.push(e) });
  /** One try of a client, during which a new forward opens. */
  const open = async () => {
    const connecting = forward.connect();
    kubectl.last.print(`Forwarding from 127.0.0.1:${(silent.address() as AddressInfo).port} -> 80`);
    (await connecting)?.destroy();
  };
  return { kubectl, errors, forward, open };
}

test('a forward that never opens is an error of the harness, after some time', async () => {
  const { kubectl, errors, forward } = setUp();
  for (let second = 0; second <= 15; second += 1) {
    expect(errors).toEqual([]);
    const connecting = forward.connect();
    await kubectl.last.end('error: error upgrading connection');
    expect(await connecting).toBeNull();
    await vi.advanceTimersByTimeAsync(1000);
  }
  expect(errors[0]).toBeInstanceOf(HarnessError);
  expect(errors[0]?.message).toMatch(
    /db-0 .* says nothing about the store: .*upgrading connection/,
  );
});

test.each([
  ['the store refuses connections', 'dial tcp4 127.0.0.1:80: connect: connection refused', 1000, 0],
  ['it has worked for a while', 'error: lost connection to pod', 6000, 0],
  ['it breaks at once each time', 'error: lost connection to pod', 1000, 6],
])('a forward that ends because %s', async (_, message, livesMs, failures) => {
  const { kubectl, errors, forward, open } = setUp();
  for (let i = 0; i < 18; i += 1) {
    await open();
    await vi.advanceTimersByTimeAsync(livesMs);
    await kubectl.last.end(message);
    await vi.advanceTimersByTimeAsync(200);
  }
  expect(kubectl.streams).toHaveLength(18);
  expect(errors).toHaveLength(failures);
  expect(forward.isRefused).toBe(message.endsWith('refused'));
});

test('a forward that carries no answer is replaced, and the silence is no error', async () => {
  const { kubectl, errors, open } = setUp();
  await open();
  await vi.advanceTimersByTimeAsync(9000);
  await open();
  expect(kubectl.streams).toHaveLength(1);
  await vi.advanceTimersByTimeAsync(2000);
  await open();
  await vi.advanceTimersByTimeAsync(200);
  await open();
  expect([kubectl.streams.length, errors]).toEqual([2, []]);
});
