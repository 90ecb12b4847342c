/** The client of the virtual store, with every function that a user's client may have. */
import type { Json } from '../../../checker/core/history/event.ts';
import type { NodeAddress } from '../../contract/client-factory.ts';
import { readModuleFaults } from '../../user-stores/common/client/module-faults.ts';
import type {
  Connection,
  UserClient,
  UserStatus,
} from '../../user-stores/common/client/user-client.ts';
import type { Change } from './replica-set.ts';
import { type Request, refuse } from './server.ts';

/** The name of a function of the client, or of its connections. */
export type ClientFunction = Exclude<keyof UserClient | keyof Connection, 'name' | 'close'>;

/** The state of a connection, for flaws that depend on it. */
export interface Caller {
  isOpen: boolean;
}

/** Sends a request to a node of the cluster that runs now. */
export type Send = (to: NodeAddress, request: Request, caller: Caller) => Promise<Json>;

type Ask = <T = Json>(f: string, key?: string, value?: Json) => Promise<T>;

export function makeClient(send: Send, has: (name: ClientFunction) => boolean): UserClient {
  const choose = <T extends object>(all: T) =>
    Object.fromEntries(Object.entries(all).filter(([name]) => has(name as ClientFunction))) as T;
  const at =
    (node: NodeAddress, caller = { isOpen: true }): Ask =>
    (f, key = '', value = null) =>
      send(node, { f, key, value }, caller) as never;
  const connect = (nextNode: () => NodeAddress): Connection => {
    const caller = { isOpen: true };
    const methods = makeMethods((...request) => at(nextNode(), caller)(...request));
    return { ...choose(methods), close: () => Object.assign(caller, { isOpen: false }) };
  };
  const functions: Omit<UserClient, 'name' | 'close'> = {
    connect: (node) => connect(() => node),
    connectCluster: ({ nodes }) => {
      let turn = 0;
      return connect(() => nodes[turn++ % nodes.length] as NodeAddress);
    },
    setup: (node) => at(node)('setup'),
    leads: async (node) => (await at(node)<UserStatus>('status')).leads,
    lead: (node) => at(node)('lead'),
    status: (node) => at(node)('status'),
    state: (node) => at(node)('state'),
    addMember: (leader, name) => at(leader)('addMember', name),
    removeMember: (leader, name) => at(leader)('removeMember', name),
    retireNode: (peer) => at(peer)('retireNode', peer.node.name),
    enrollNode: (peer) => at(peer)('enrollNode', peer.node.name),
    promoteNode: (peer) => at(peer)('promoteNode', peer.node.name),
    raftEvent: (line) => {
      const [, role, term] = /became (\w+) at term (\d+)/.exec(line) ?? [];
      return role
        ? { role, term: Number(term) }
        : line.includes('starting')
          ? { started: true }
          : null;
    },
  };
  const faults = {
    compact: {
      inject: (node: NodeAddress) => at(node)('compact'),
      effect: (_: NodeAddress, count: number) => count > 0,
    },
    'read-only': {
      inject: (node: NodeAddress) => at(node)('read-only', '', true),
      heal: (node: NodeAddress) => at(node)('read-only', '', false),
      effect: (node: NodeAddress) =>
        at(node)('write', 'other', 1).then(
          () => false,
          ({ message }) => message === 'read-only',
        ),
    },
  };
  const name = 'client.mjs';
  const ownFaults = has('faults') && readModuleFaults(name, faults);
  return { name, close: () => {}, ...choose(functions), ...ownFaults };
}

function makeMethods(ask: Ask): Connection {
  return {
    read: (key) => ask('read', key),
    write: (key, value) => ask('write', key, value),
    cas: (key, from, to) => ask('cas', key, [from, to]),
    delete: (key) => ask('delete', key),
    transact: (steps) => ask('transact', '', steps),
    enqueue: (key, value) => ask('enqueue', key, value),
    dequeue: (key) => ask('dequeue', key),
    drain: (key) => ask('drain', key),
    perform: async ({ f, key, value }) =>
      f === 'cas' ? refuse('not supported') : await ask(f, key, value),
    async *watch(prefix, options) {
      let after = await ask('watch', prefix, options.after);
      yield { ready: 'every', oneOrder: true };
      while (!options.signal.aborted) {
        const news = await ask<{ events: Change[]; after: number }>('changes', prefix, after);
        if (news.events.length > 0) yield news.events;
        after = news.after;
      }
    },
  };
}
