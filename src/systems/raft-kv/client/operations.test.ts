import { describe, expect, test } from 'vitest';
import type { Invocation } from '../../../../workloads/workload.ts';
import { Random } from '../../../base/random.ts';
import { openSession } from './operations.ts';
import {
  ok,
  openingSessions,
  refusal,
  type Script,
  ScriptedClient,
} from './testing/scripted-client.ts';

function invoke(script: Script, operation: Invocation) {
  const client = new ScriptedClient(script);
  const session = openSession(client, { home: 2, timeoutMs: 1000, random: new Random(1) });
  return session.invoke(operation);
}

describe('a session', () => {
  test('returns the value that a read saw, and its position in the log', async () => {
    const outcome = await invoke((node) => ok(node, 5), { f: 'read', key: 'r1', value: null });
    expect(outcome).toEqual({ type: 'ok', value: 5, node: 2, logIndex: 7, term: 2 });
  });

  test('returns the value that a write wrote', async () => {
    const outcome = await invoke(
      openingSessions((node) => ok(node)),
      { f: 'write', key: 'r1', value: 6 },
    );
    expect(outcome).toEqual({ type: 'ok', value: 6, node: 2, logIndex: 7, term: 2 });
  });

  test('returns both values of a cas that failed because it found another value', async () => {
    const outcome = await invoke(
      openingSessions((node) => refusal(node, 'mismatch')),
      { f: 'cas', key: 'r1', value: [6, 7] },
    );
    expect(outcome).toEqual({ type: 'fail', error: 'mismatch', value: [6, 7], node: 2 });
  });

  test('returns null for a read that failed', async () => {
    const outcome = await invoke((node) => refusal(node, 'too_large'), {
      f: 'read',
      key: 'r1',
      value: null,
    });
    expect(outcome).toMatchObject({ type: 'fail', value: null });
  });
});
