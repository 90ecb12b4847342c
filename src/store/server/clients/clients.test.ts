import { describe, expect, it } from 'vitest';
import { acceptedAppend, appendRequest, voteReply } from '../../raft/testing/messages.ts';
import type { ClientRequest } from '../protocol.ts';
import { NODE_RULES } from '../rules.ts';
import { ClientsHarness } from '../testing/clients-harness.ts';
import { PendingCommands } from './clients.ts';

function put(value: unknown, session?: number, seq?: number): ClientRequest {
  const command = { op: 'put', key: 'x', value: value as string } as const;
  return session === undefined || seq === undefined ? { command } : { session, seq, command };
}

const get: ClientRequest = { command: { op: 'get', key: 'x' } };

describe('a command', () => {
  it('is answered with its index and term after it is committed and applied', () => {
    const harness = new ClientsHarness('log').lead();
    const replies = harness.ask(put('a'));
    harness.core.flush();
    harness.core.sync();
    harness.pump();
    expect(replies).toEqual([]);
    harness.settle();
    expect(replies).toEqual([{ ok: true, node: 1, value: null, logIndex: 2, term: 1 }]);
    expect(harness.applier.store.get('x')).toBe('a');
  });

  it('repeated in its session is applied once and gets the same reply from a later entry', () => {
    const harness = new ClientsHarness('log').lead();
    const session = harness.open();
    const append: ClientRequest = {
      session,
      seq: 1,
      command: { op: 'append', key: 'x', value: 1 },
    };
    expect(harness.do(append)).toMatchObject({ ok: true, logIndex: 3 });
    expect(harness.do(append)).toMatchObject({ ok: true, logIndex: 4 });
    expect(harness.applier.store.get('x')).toEqual([1]);
  });

  it('carries the time, by which a session expires after an hour without use (thesis 6.3)', () => {
    const harness = new ClientsHarness('log').lead();
    const session = harness.open();
    harness.wallMs += 3_600_000;
    expect(harness.do(put('a', session, 1))).toMatchObject({ ok: true });
    harness.wallMs += 3_600_001;
    const refused = { ok: false, error: 'unknown_session', definite: true };
    expect(harness.do(put('b', session, 2))).toMatchObject(refused);
    harness.wallMs -= 3_600_001;
    expect(harness.do(put('b', session, 2))).toMatchObject(refused);
    expect(harness.applier.store.get('x')).toBe('a');
  });
});

// `superseded` is missing here: the leadership ends, and with it the wait, before another leader's
// entry can arrive.
describe('every refusal in the protocol', () => {
  it('not_leader: from a follower, naming the leader if it is known', () => {
    const harness = new ClientsHarness('index');
    for (const request of [put('a'), get]) {
      const [reply] = harness.ask(request);
      expect(reply).toMatchObject({ ok: false, error: 'not_leader', definite: true });
      expect(reply).not.toHaveProperty('leader');
    }
    harness.receive(2, appendRequest({ term: 1 }));
    expect(harness.ask(put('a'))).toMatchObject([{ error: 'not_leader', leader: 2 }]);
  });

  it('not_leader: for a read when the leadership ends during its round of heartbeats', () => {
    const harness = new ClientsHarness('index').lead();
    const replies = harness.ask(get);
    harness.core.flush();
    harness.receive(3, voteReply(9, false));
    expect(replies).toMatchObject([{ error: 'not_leader', definite: true }]);
  });

  it('bad_request: for a malformed request, and for an append to a non-list', () => {
    const harness = new ClientsHarness('log').lead();
    expect(harness.ask({ command: { op: 'get' } } as unknown as ClientRequest)).toMatchObject([
      { error: 'bad_request', definite: true, message: 'key must be a string' },
    ]);
    harness.do(put('text'));
    const append: ClientRequest = { command: { op: 'append', key: 'x', value: 1 } };
    expect(harness.do(append)).toMatchObject({ error: 'bad_request', definite: true });
  });

  it('bad_request: for a value nested so deeply that a server would run out of stack', () => {
    const harness = new ClientsHarness('log').lead();
    const deep = JSON.parse(`${'['.repeat(4000)}${']'.repeat(4000)}`);
    expect(harness.ask(put(deep))).toMatchObject([{ error: 'bad_request' }]);
    expect(harness.core.raft.lastIndex).toBe(1);
  });

  it('too_large: for a command over the size limit as JSON, however short it arrived', () => {
    const harness = new ClientsHarness('log').lead();
    const numbers = Array.from({ length: 100_000 }, () => 1e20);
    for (const value of ['x'.repeat(1024 * 1024), 'ü'.repeat(600_000), numbers]) {
      expect(harness.ask(put(value))).toMatchObject([{ error: 'too_large', definite: true }]);
    }
    expect(harness.core.raft.lastIndex).toBe(1);
    expect(harness.do(put('x'.repeat(1_000_000)))).toMatchObject({ ok: true });
  });

  it('unknown_session: for a command in a session that was never opened', () => {
    const harness = new ClientsHarness('log').lead();
    const reply = harness.do(put('a', 77, 1));
    expect(reply).toMatchObject({ error: 'unknown_session', definite: true, logIndex: 2 });
    expect(harness.applier.store.get('x')).toBeNull();
  });

  it('mismatch: for a cas that found another value', () => {
    const harness = new ClientsHarness('log').lead();
    const reply = harness.do({ command: { op: 'cas', key: 'x', from: 'a', to: 'b' } });
    expect(reply).toMatchObject({ error: 'mismatch', definite: true, logIndex: 2, term: 1 });
  });

  it('stale_sequence: for an older command than the last of its session; outcome unknown', () => {
    const harness = new ClientsHarness('log').lead();
    const session = harness.open();
    harness.do(put('new', session, 2));
    const reply = harness.do(put('old', session, 1));
    expect(reply).toMatchObject({ error: 'stale_sequence', definite: false });
    expect(harness.applier.store.get('x')).toBe('new');
  });

  it('leadership_lost: for a waiting command when the leadership ends; outcome unknown', () => {
    const harness = new ClientsHarness('log').lead();
    const replies = [harness.ask(put('a')), harness.ask(get)];
    harness.receive(3, voteReply(9, false));
    for (const each of replies) {
      expect(each).toMatchObject([{ error: 'leadership_lost', definite: false }]);
    }
  });

  it('leadership_lost: with the injected bug, claims that the outcome is known', () => {
    const harness = new ClientsHarness('log', { leadershipLossIsDefinite: true }).lead();
    const replies = harness.ask(put('a'));
    harness.receive(3, voteReply(9, false));
    expect(replies).toMatchObject([{ error: 'leadership_lost', definite: true }]);
  });

  it('leadership_lost: without a second reply if the index is committed after all', () => {
    const harness = new ClientsHarness('log').lead();
    const replies = harness.ask(put('a'));
    harness.core.flush();
    harness.receive(3, voteReply(9, false));
    const entry = { index: 2, term: 10, command: '' };
    const request = { prevLogIndex: 1, prevLogTerm: 1, entries: [entry], leaderCommit: 2 };
    harness.receive(2, appendRequest({ term: 10, ...request }));
    expect(harness.applier.appliedIndex).toBe(2);
    expect(replies).toHaveLength(1);
  });

  it('a follower serves a read after applying the entries up to its leader’s read index', () => {
    const harness = new ClientsHarness('index');
    harness.receive(2, appendRequest({ term: 1 }));
    const replies = harness.ask({ command: { op: 'get', key: 'x' } });
    harness.core.flush();
    const asked = harness.core.sentTo(2).findLast(({ type }) => type === 'readIndexRequest');
    const id = asked?.type === 'readIndexRequest' ? asked.id : 0;
    harness.receive(2, { type: 'readIndexReply', term: 1, id, index: 1 });
    expect(replies).toEqual([]);
    const entries = [{ index: 1, term: 1, command: '' }];
    harness.receive(2, appendRequest({ term: 1, entries, leaderCommit: 1 }));
    expect(replies).toMatchObject([{ ok: true, value: null, logIndex: 1, node: 1 }]);
  });

  it('not_leader: for a read that waits for uncommitted entries when the leader is lost', () => {
    for (const isCommitted of [true, false]) {
      const harness = new ClientsHarness('index');
      harness.receive(2, appendRequest({ term: 1 }));
      const replies = harness.ask(get);
      harness.core.flush();
      const asked = harness.core.sentTo(2).findLast(({ type }) => type === 'readIndexRequest');
      const id = asked?.type === 'readIndexRequest' ? asked.id : 0;
      harness.receive(2, { type: 'readIndexReply', term: 1, id, index: 1 });
      const entries = [{ index: 1, term: 1, command: '' }];
      const leaderCommit = isCommitted ? 1 : 0;
      // They are applied later, as if other entries came first.
      harness.core.receive(2, appendRequest({ term: 1, entries, leaderCommit }));
      harness.core.receive(3, voteReply(9, false));
      expect(harness.core.raft).toMatchObject({ leader: null, commitIndex: leaderCommit });
      harness.tick();
      const refusal = { ok: false, error: 'not_leader', definite: true };
      expect(replies).toMatchObject(isCommitted ? [] : [refusal]);
      harness.pump();
      expect(replies).toMatchObject([isCommitted ? { ok: true, logIndex: 1 } : refusal]);
    }
  });

  it('busy: for more data than the cluster can commit', () => {
    const harness = new ClientsHarness('index').lead();
    const value = 'x'.repeat(600_000);
    const put = { command: { op: 'put', key: 'x', value } } as const;
    expect([...harness.ask(put), ...harness.ask(put)]).toEqual([]);
    expect(harness.ask(put)).toMatchObject([{ ok: false, error: 'busy', definite: true }]);
    harness.settle();
    expect(harness.do(put)).toMatchObject({ ok: true });
  });

  it('busy: for too many commands and reads at a time', () => {
    const harness = new ClientsHarness('index').lead();
    for (let i = 0; i < 5000; i++) harness.ask(put(i));
    for (let i = 0; i < 5000; i++) harness.ask(get);
    for (const request of [put('a'), get]) {
      expect(harness.ask(request)).toMatchObject([{ error: 'busy', definite: true }]);
    }
    harness.settle();
    expect(harness.ask(put('a'))).toEqual([]);
  });
});

describe('a read', () => {
  it('in mode log is an entry in the log', () => {
    const harness = new ClientsHarness('log').lead();
    harness.do(put('a'));
    expect(harness.do(get)).toEqual({ ok: true, node: 1, value: 'a', logIndex: 3, term: 1 });
  });

  it('in mode index is not an entry, but waits for a round of heartbeats', () => {
    const harness = new ClientsHarness('index').lead();
    harness.do(put('a'));
    const replies = harness.ask(get);
    harness.core.flush();
    harness.receive(2, acceptedAppend(1, 2, 0));
    expect(replies).toEqual([]);
    harness.receive(2, acceptedAppend(1, 2, 1));
    expect(replies).toEqual([{ ok: true, node: 1, value: 'a', logIndex: 2, term: 1 }]);
    expect(harness.core.raft.lastIndex).toBe(2);
  });

  it('in mode stale is answered at once by any server, from its applied state', () => {
    const harness = new ClientsHarness('stale');
    expect(harness.ask(get)).toEqual([{ ok: true, node: 1, value: null, logIndex: 0, term: 0 }]);
  });

  it.each(['log', 'index', 'stale'] as const)('in mode %s returns what was written', (reads) => {
    const harness = new ClientsHarness(reads).lead();
    for (const value of ['', 0, false, [], {}]) {
      harness.do(put(value));
      expect(harness.do(get)).toMatchObject({ ok: true, value });
    }
  });
});

function entry(index: number, term: number): { index: number; term: number; command: string } {
  return { index, term, command: '' };
}

describe('a command that waits for its entry', () => {
  it('is completed once, by the entry with its index and term', () => {
    const commands = new PendingCommands<string>(NODE_RULES);
    commands.add(5, 2, 'a');
    expect(commands.complete(entry(4, 2))).toBeNull();
    expect(commands.complete(entry(5, 2))).toEqual({ reply: 'a', isSuperseded: false });
    expect(commands.complete(entry(5, 2))).toBeNull();
    expect(commands.size).toBe(0);
  });

  it('is superseded by an entry with another term at its index', () => {
    const commands = new PendingCommands<string>(NODE_RULES);
    commands.add(5, 2, 'a');
    expect(commands.complete(entry(5, 3))).toEqual({ reply: 'a', isSuperseded: true });
    expect(commands.size).toBe(0);
  });

  it('is removed with all others when the leadership ends', () => {
    const commands = new PendingCommands<string>(NODE_RULES);
    commands.add(5, 2, 'a');
    commands.add(6, 2, 'b');
    expect(commands.removeAll()).toEqual(['a', 'b']);
    expect(commands.removeAll()).toEqual([]);
    expect(commands.size).toBe(0);
  });

  it('with the injected bug, is completed by any entry at its index', () => {
    const commands = new PendingCommands<string>({ ...NODE_RULES, completesCommand: () => true });
    commands.add(5, 2, 'a');
    expect(commands.complete(entry(5, 3))).toEqual({ reply: 'a', isSuperseded: false });
  });
});
