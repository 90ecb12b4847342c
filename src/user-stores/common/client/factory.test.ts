import { afterEach, describe, expect, test } from 'vitest';
import { Random } from '../../../base/random.ts';
import { deriveTimeouts } from '../timeouts.ts';
import { UserClientFactory } from './factory.ts';
import type { UserClient } from './user-client.ts';

const ADDRESS = { name: 'n1', host: '127.0.0.1', port: 7 };

const factories: UserClientFactory[] = [];
afterEach(async () => {
  for (const factory of factories.splice(0)) await factory.close();
});

function start(client: Partial<UserClient>, nodes: readonly string[] = []) {
  const connect = () => {
    throw new Error('not connected');
  };
  const factory = new UserClientFactory(
    { name: 'client.js', connect, close: () => {}, ...client },
    { reads: 'x' },
    { nodes, port: 7, timeouts: deriveTimeouts(1000) },
  );
  factories.push(factory);
  return factory;
}

describe('UserClientFactory', () => {
  test('tells whether a node leads, if the client has leads', async () => {
    expect(await start({}).leads(ADDRESS)).toBeUndefined();
    expect(await start({ leads: async () => true }).leads(ADDRESS)).toBe(true);
    const fails = start({
      leads: () => {
        throw new Error('reset');
      },
    });
    expect(await fails.leads(ADDRESS)).toBeNull();
    expect(fails.leadsError).toBe('reset');
    const unclear = start({ leads: async () => 'yes' as never });
    await expect(unclear.leads(ADDRESS)).rejects.toThrow(
      'leads returned yes. Return true or false',
    );
  });

  test('makes a node the leader, if the client has lead', async () => {
    const asked: unknown[] = [];
    const leader = { ...ADDRESS, name: 'n2', port: 8 };
    const transfer = (client: Partial<UserClient>) => start(client).lead(ADDRESS, leader);
    expect(await transfer({})).toMatchObject({ ok: false });
    expect(await transfer({ lead: async (address) => asked.push(address) })).toEqual({ ok: true });
    expect(asked).toEqual([{ ...ADDRESS, leader, settings: { reads: 'x' } }]);
    const lead = () => Promise.reject(new Error('not leader'));
    expect(await transfer({ lead })).toEqual({ ok: false, error: 'not leader' });
  });

  test('reports what a node knows about itself, if the client has status or state', async () => {
    const { status, state } = start({});
    expect([status, state]).toEqual([undefined, undefined]);
    const knows = start(
      {
        status: async () => ({ leads: true, term: 3, commitIndex: 68, members: ['b', 'a', 'x'] }),
        state: async () => ({ applied: 68, hash: 7 }),
      },
      ['a', 'b'],
    );
    expect(await knows.status?.(ADDRESS)).toEqual({
      role: 'leader',
      term: 3,
      commitIndex: 68,
      configuration: { voters: [2, 1], outgoing: [], learners: [], isCommitted: true },
    });
    expect(await knows.leads(ADDRESS)).toBe(true);
    expect(await knows.state?.(ADDRESS)).toEqual({ appliedIndex: 68, stateHash: '7' });
    const silent = start({ state: () => Promise.reject(new Error('reset')) });
    expect(await silent.state?.(ADDRESS)).toBeNull();
    const unclear = start({ state: async () => 'x' as never });
    await expect(unclear.state?.(ADDRESS)).rejects.toThrow(
      'client.js: state returned "x". Return an object such as { applied: 68,',
    );
  });

  test('changes the members one by one, if the client can', async () => {
    const members = ['a', 'b'];
    const client = {
      status: async () => ({ leads: true, members }),
      addMember: async (_: unknown, name: string) => members.push(name),
      removeMember: async (_: unknown, name: string) => {
        if (!members.includes(name)) throw new Error('no member');
        members.splice(members.indexOf(name), 1);
      },
    };
    const factory = start(client, ['a', 'b', 'c']);
    const voters = [1, 3];
    expect(await factory.order(ADDRESS, { type: 'setVoters', voters })).toEqual({ ok: true });
    expect(members).toEqual(['a', 'b', 'c']);
    expect(await factory.order(ADDRESS, { type: 'setVoters', voters })).toEqual({ ok: true });
    expect(members).toEqual(['a', 'c']);
    const again = { ok: false, error: 'no member' };
    expect(await factory.order(ADDRESS, { type: 'remove', node: 2 })).toEqual(again);
    expect(await factory.order(ADDRESS, { type: 'transfer', to: 1 })).toBeUndefined();
    expect(await start({}).order(ADDRESS, { type: 'remove', node: 2 })).toBeUndefined();
  });

  test('closes the connections of its sessions', async () => {
    const closed: string[] = [];
    const works = { read: async () => 1, write: async () => {}, cas: async () => true };
    const factory = start({
      connect: () => ({ ...works, close: () => closed.push('connection') }),
      close: () => closed.push('client'),
    });
    const options = { home: 1, timeoutMs: 100, random: new Random(1) };
    await factory
      .session([ADDRESS], options, () => {})
      .invoke({ f: 'read', key: 'x', value: null });
    await factory.close();
    expect(closed).toEqual(['connection', 'client']);
  });
});
