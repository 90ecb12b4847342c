import type { MembershipChange } from '../../membership/membership.ts';
import type { TestNode } from '../node.ts';
import { describeConfiguration, describeLength, describeMessage } from './describe.ts';
import { formatLogs, formatStates } from './picture.ts';
import { ScriptError } from './script.ts';
import { integer } from './setup.ts';
import type { InFlightMessage, TranscriptWorld } from './world.ts';

/** One command of a transcript's script. */
export interface Command {
  /** The syntax and what the command does, for the error about unknown commands. */
  readonly usage: string;
  run(world: TranscriptWorld, words: readonly string[]): void;
}

/** All commands except `options` and `servers`, which create the world. */
export const COMMANDS: Readonly<Record<string, Command>> = {
  campaign: {
    usage: 'campaign SERVER: its election timeout passes',
    run: (world, [name = '']) => wake(world, name, false),
  },
  heartbeat: {
    usage: 'heartbeat LEADER: its heartbeat interval passes',
    run: (world, [name = '']) => wake(world, name, true),
  },
  propose: {
    usage: 'propose SERVER COMMAND…: proposes commands, which are sent with the next flush',
    run(world, [name = '', ...commands]) {
      const { raft } = world.node(name);
      for (const command of commands) {
        const { index, term, leads } = raft.start(command);
        world.act(`${name} receives the command ${command}`, () =>
          world.report(leads ? `appends it as ${index}/t${term}` : 'is not the leader'),
        );
      }
    },
  },
  read: {
    usage: 'read SERVER: requests a read outside the log, which starts with the next flush',
    run(world, [name = '']) {
      const id = world.node(name).ask();
      world.act(`${name} receives a read`, () =>
        world.report(id === null ? 'knows of no leader' : `queues it as read ${id}`),
      );
    },
  },
  change: {
    usage: `change SERVER CHANGE: requests a membership change, which is sent with the next flush
    (addLearner S, promote S, remove S, replace S BY or setVoters S…)`,
    run(world, [name = '', type = '', ...servers]) {
      const { raft } = world.node(name);
      const change = changeFrom(
        type,
        servers.map((each) => world.node(each).id),
      );
      world.act(`${name} receives the change ${[type, ...servers].join(' ')}`, () =>
        world.report(`answers ${raft.changeMembership(change)}`),
      );
    },
  },
  members: {
    usage: 'members [SERVER…]: prints the configuration that each server uses',
    run(world, names) {
      const lines = nodesOf(world, names).map(({ id, raft }) => {
        const { index, configuration } = raft.configuration;
        return `${world.nameOf(id)}  ${describeConfiguration(configuration)} (entry ${index})`;
      });
      world.print(lines);
    },
  },
  flush: {
    usage: 'flush SERVER: sends what has accumulated',
    run: (world, [name = '']) => world.flush(world.node(name)),
  },
  persist: {
    usage: 'persist SERVER [COUNT]: completes its first COUNT writes (default: all)',
    run(world, [name = '', count]) {
      const writes = count === undefined ? Number.POSITIVE_INFINITY : integer(count);
      world.persist(world.node(name), writes);
    },
  },
  restart: {
    usage: 'restart SERVER [KEPT]: power fails; only its first KEPT writes (default: 0) complete',
    run(world, [name = '', kept = '0']) {
      const node = world.node(name);
      node.restart(integer(kept));
      world.act(`${name} restarts`, () => {
        const { term, lastIndex } = node.raft;
        world.report(`recovers term ${term} and ${describeLength(lastIndex)}`);
      });
    },
  },
  snapshot: {
    usage: `snapshot SERVER [KEPT]: takes a snapshot of the applied state and compacts the log
    (KEPT: how many entries in the snapshot stay in the log; default: 0)`,
    run(world, [name = '', kept = '0']) {
      world.act(`${name} takes a snapshot`, () => world.node(name).takeSnapshot(integer(kept)));
    },
  },
  deliver: {
    usage: 'deliver MESSAGES…: these messages arrive',
    run(world, words) {
      for (const word of words) {
        for (const each of takeMessages(world, word)) world.deliver(each);
      }
    },
  },
  duplicate: {
    usage: 'duplicate MESSAGES…: these messages arrive, and stay in flight to arrive again',
    run(world, words) {
      for (const word of words) {
        const taken = takeMessages(world, word);
        for (const each of taken) world.deliver(each);
        world.inFlight.push(...taken);
      }
    },
  },
  drop: {
    usage: 'drop MESSAGES…: these messages are lost',
    run(world, words) {
      for (const word of words) {
        for (const each of takeMessages(world, word)) reportFate(world, each, 'dropped');
      }
    },
  },
  delay: {
    usage: 'delay MESSAGES NAME: these messages stay in flight until a command refers to NAME',
    run(world, [word = '', name = '']) {
      if (!/^[a-z][a-z0-9-]*$/.test(name)) {
        throw new ScriptError(`"${name}" is not a name for messages; use a-z, 0-9 and -`);
      }
      for (const each of takeMessages(world, word)) {
        each.delayedAs = name;
        world.inFlight.push(each);
        reportFate(world, each, `delayed as "${name}"`);
      }
    },
  },
  stabilize: {
    usage:
      'stabilize [SERVER…]: these servers flush, write and exchange messages until all is quiet',
    run: (world, names) => world.stabilize(nodesOf(world, names)),
  },
  state: {
    usage: 'state [SERVER…]: prints role, term, leader, commit index, last entry and disk',
    run: (world, names) => world.print(formatStates(nodesOf(world, names), world.nameOf)),
  },
  log: {
    usage: 'log [SERVER…]: prints the term of each entry; [t] is committed, t~ is not on disk yet',
    run: (world, names) => world.print(formatLogs(nodesOf(world, names), world.nameOf)),
  },
};

/** @throws ScriptError if there is no such change */
function changeFrom(type: string, servers: readonly number[]): MembershipChange {
  const [node = 0, by = 0] = servers;
  switch (type) {
    case 'addLearner':
    case 'promote':
    case 'remove':
      return { type, node };
    case 'replace':
      return { type, node, by };
    case 'setVoters':
      return { type, voters: servers };
    default:
      throw new ScriptError(`there is no change "${type}"`);
  }
}

function wake(world: TranscriptWorld, name: string, leads: boolean): void {
  const node = world.node(name);
  if ((node.raft.role === 'leader') !== leads) {
    const mistake = leads ? 'is not the leader' : 'is the leader, so it has no election timeout';
    throw new ScriptError(`${name} ${mistake}`);
  }
  world.act(`${name}'s ${leads ? 'heartbeat interval' : 'election timeout'} passes`, () => {
    node.wake();
    node.flush();
  });
}

/**
 * Takes the messages that a word refers to out of those in flight. The word is `S1->S2`, `S1->`,
 * `->S2`, `all` or the name of delayed messages.
 *
 * @throws ScriptError if there are none
 */
function takeMessages(world: TranscriptWorld, word: string): InFlightMessage[] {
  const taken = world.take(matcherOf(world, word));
  if (taken.length > 0) return taken;
  const links = world.inFlight.map(({ from, to }) => `${world.nameOf(from)}->${world.nameOf(to)}`);
  const inFlight = links.length === 0 ? 'nothing is' : `in flight are ${links.join(', ')}`;
  throw new ScriptError(`no message "${word}" is in flight; ${inFlight}`);
}

function matcherOf(world: TranscriptWorld, word: string): (each: InFlightMessage) => boolean {
  if (word === 'all') return ({ delayedAs }) => delayedAs === null;
  const [from = '', to, ...more] = word.split('->');
  if (to === undefined || more.length > 0) return ({ delayedAs }) => delayedAs === word;
  const fromId = from === '' ? null : world.node(from).id;
  const toId = to === '' ? null : world.node(to).id;
  return (each) =>
    each.delayedAs === null &&
    (fromId === null || each.from === fromId) &&
    (toId === null || each.to === toId);
}

function reportFate(world: TranscriptWorld, message: InFlightMessage, fate: string): void {
  const link = `${world.nameOf(message.from)} to ${world.nameOf(message.to)}`;
  world.act(`${fate}, from ${link}`, () => world.report(describeMessage(message.message)));
}

function nodesOf(world: TranscriptWorld, names: readonly string[]): readonly TestNode[] {
  return names.length === 0 ? world.nodes : names.map((name) => world.node(name));
}
