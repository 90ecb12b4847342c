/** What a node of the virtual store answers. */
import type { Json } from '../../../checker/core/history/event.ts';
import type { TransactionStep } from '../../../checker/core/history/steps.ts';
import { hashValue } from '../../systems/version/hash.ts';
import { DefiniteError } from '../../user-stores/common/client/user-client.ts';
import type { Replica } from './replica.ts';
import { LOG_SYNC, type ReplicaSet } from './replica-set.ts';

/** `f` is the name of the client's function. An open watch asks for `changes`. */
export interface Request {
  readonly f: string;
  readonly key: string;
  readonly value: Json;
}

/** A node, and the store that it belongs to. */
export interface AtReplica {
  readonly replica: Replica;
  readonly set: ReplicaSet;
}

/** The error of a request that certainly was not done. */
export function refuse(reason: string): never {
  throw new DefiniteError(reason);
}

/** @throws Error if the node refuses, or ends before its answer */
export async function serve(request: Request & AtReplica): Promise<Json> {
  const { f, key, value, replica, set } = request;
  const applied = replica.applied ?? 0;
  switch (f) {
    case 'status': {
      const members = [...set.members].map(({ name }) => name);
      const positions = { term: replica.term, lastIndex: applied, commitIndex: applied };
      return { leads: set.leader === replica, members, ...positions };
    }
    case 'state':
      return { applied, hash: hashValue([...replica.data].sort(([a], [b]) => (a < b ? -1 : 1))) };
    case 'compact':
      return ++replica.compactions;
    case 'read-only':
      replica.isReadOnly = value === true;
      return null;
    case 'changes': {
      const isDue = () => (replica.applied ?? 0) > Number(value) || replica.state === 'down';
      requireAlive(await replica.survive(set.machine.until(isDue)));
      const news = set.changes.slice(Number(value), replica.applied ?? 0);
      return {
        events: news.filter((change) => change.key.startsWith(key)),
        after: replica.applied,
      };
    }
  }
  if (f === 'read' && set.config.settings.reads === 'local') return replica.data.get(key) ?? null;
  const leader = set.findLeader(replica) ?? refuse('no leader');
  const isRead = f === 'read' || f === 'watch';
  if (!isRead && replica.isReadOnly) refuse('read-only');
  const { latencyMs } = set.links.get(leader.node, replica.node).requests;
  if (latencyMs > 0) requireAlive(await replica.survive(set.machine.sleep(latencyMs)));
  if (!isRead && leader.isAnswering) requireAlive(await leader.persist(LOG_SYNC));
  if (set.findLeader(replica) !== leader) throw new Error('the leader has changed');
  // A replica that serves its own copy to readers is never asked to catch up early.
  const source = set.config.settings.reads === 'local' ? leader : replica;
  set.catchUp(source);
  return execute(request, source);
}

function requireAlive(isAlive: boolean): void {
  if (!isAlive) throw new Error('connection reset');
}

/** Does a request in one moment, on the data of a replica that has all changes. */
function execute({ f, key, value, replica, set }: Request & AtReplica, source: Replica): Json {
  const read = (name = key) => source.data.get(name) ?? null;
  const readList = (name = key) => (read(name) ?? []) as readonly Json[];
  const write = (next: Json, answer: Json = null, name = key) => {
    set.commit(name, next);
    set.catchUp(source);
    return answer;
  };
  switch (f) {
    case 'read':
      return read();
    case 'write':
    case 'delete':
      return write(value);
    case 'cas': {
      const [from, to = null] = value as readonly Json[];
      return JSON.stringify(read()) === JSON.stringify(from) && write(to, true);
    }
    case 'add':
      return write(Number(read()) + Number(value), value);
    case 'enqueue':
      return write([...readList(), value]);
    case 'dequeue':
      return write(readList().slice(1), readList()[0]);
    case 'drain':
      return write(null, readList());
    case 'transact':
      return (value as readonly TransactionStep[]).map(([step, name, element]) => {
        const list = readList(String(name));
        return [step, name, step === 'r' ? list : write([...list, element], element, String(name))];
      });
    case 'watch':
      return value ?? source.applied;
    case 'setup':
      return true;
    case 'lead':
      set.elect(set.hasMajority(replica) ? replica : refuse('no majority'));
      return true;
    case 'removeMember':
    case 'retireNode':
      set.members.delete(set.get(key));
      return true;
    case 'enrollNode':
      return !set.members.has(set.get(key));
    case 'addMember':
    case 'promoteNode':
      set.members.add(set.get(key).isAnswering ? set.get(key) : refuse('it does not answer'));
      return true;
    default:
      return refuse('not supported');
  }
}
