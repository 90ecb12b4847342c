import { connect } from 'node:net';
import { expect, test } from 'vitest';
import { ClientGuard } from '../client/guard/client-guard.ts';
import type { UserClient } from '../client/user-client.ts';
import { checkAddresses, Detours } from './check-names.ts';

/** Judges a client that tries these hosts. Its lookup never answers, so nothing is sent. */
function judge(hosts: readonly string[], errors: readonly string[], client = {}) {
  const store = { nodes: ['db1', 'db2'] };
  const guard = new ClientGuard('client.js', store);
  const leads = async () => {
    for (const host of hosts) connect({ host, port: 7, lookup: () => {} }).destroy();
    return true;
  };
  const given = { name: 'db1', host: 'given.test', port: 7, settings: {} };
  void guard.protect({ name: 'client.js', close: () => {}, leads }).leads?.(given);
  return checkAddresses(client as UserClient, store, guard.addresses, errors);
}

test('a driver that tries the name of a node is told how to reach it', () => {
  const finding = judge(['db2', 'db1.test', 'db2'], []);
  expect(finding?.problem).toMatch(/^the driver tried db1.test:7, db2:7, .* connectCluster/);
  expect(finding?.isWarning).toBeUndefined();
});

test('a command is recognized by its errors', () => {
  const errors = [
    'no node accepted a write. db1: dial tcp: lookup db2: no such host; db2: timeout',
  ];
  expect(judge([], errors, { connectCluster: () => {} })?.problem).toMatch(
    /^the driver tried db2, .* map each node's 'advertised'/,
  );
  expect(judge([], ['no node accepted a write. db1: ENOTFOUND typo; db2: no'])).toBeNull();
});

test('other hosts get a warning, unless splitbrain gave them to the client', () => {
  expect(judge(['other.test'], [])).toMatchObject({ isWarning: true });
  expect(judge(['localhost'], [])?.problem).toMatch(/^the client connected to localhost:7,/);
  expect(judge(['given.test'], [])).toBeNull();
});

test('a client of one node gets a warning only if it reaches the client port of another', async () => {
  const detours = new Detours({ nodes: ['db1', 'db2'], port: 7 });
  const openLink = async () => ({ host: '127.0.0.1', port: 1 });
  const ownCopy = { ports: [], addresses: [] };
  const access = detours.watch('db1', { services: [], ownCopy, openLink });
  await Promise.all([
    access?.openLink('db1', 7),
    access?.openLink('db2', 8),
    access?.openLink('lb', 7),
  ]);
  expect(detours.judge()).toEqual([]);
  await access?.openLink('db2', 7);
  expect(detours.judge()).toMatchObject([
    { isWarning: true, problem: expect.stringMatching(/^it also reached db2,/) },
  ]);
});
