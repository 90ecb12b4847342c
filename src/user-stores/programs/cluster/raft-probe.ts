import type { NodeId } from '../../../base/network.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import { MESSAGE_RULES } from '../../../invariants/rules.ts';
import { findLeaderTerms, isAsking } from '../../../invariants/sources/dialect.ts';
import type { NodeDirectory, SentMessage } from '../../../invariants/sources/form.ts';
import {
  getEntries,
  getLastIndex,
  getNumber,
  type RaftNames,
} from '../../../invariants/sources/message-fields.ts';
import {
  countRules,
  learnReading,
  type RawSample,
  readSample,
} from '../../../invariants/sources/message-reading.ts';
import { parseStateLine } from '../../../invariants/sources/state-source.ts';
import { listNodeNames } from '../program-definition.ts';
import type { ProgramCluster } from './program-cluster.ts';
import type { ProbedRaft, ProgramWatch } from './raft-watch.ts';

const POLL_MS = 50;
/** How long the probe waits for heartbeats, and then for an election, in election timeouts. */
const MAX_WAIT_TIMEOUTS = 6;
/** Far more than two elections and some writes take. */
const MAX_SAMPLE = 5_000;

/** Watches the first start of a program, to find out whether it is a Raft. */
export class RaftProbe implements ProgramWatch {
  readonly #names: RaftNames;
  readonly #roster: NodeDirectory;
  readonly #messages: RawSample['messages'][number][] = [];
  #calmLength = MAX_SAMPLE;
  #printsState = false;
  #printsLeader = false;

  constructor(names: RaftNames, nodeCount: number) {
    this.#names = names;
    this.#roster = makeRoster(nodeCount);
  }

  started(): void {}

  flush(): void {}

  sent(from: NodeId, to: NodeId, body: object): undefined {
    if (from !== to && this.#messages.length < MAX_SAMPLE) this.#messages.push({ from, to, body });
  }

  printed(_: NodeId, line: string): boolean | string {
    const state = parseStateLine(line, this.#roster.findNode);
    this.#printsState ||= state !== null;
    if (typeof state === 'string') return state;
    this.#printsLeader ||= state?.role === 'leader';
    return state !== null;
  }

  /**
   * Lets a program that looks like a Raft go through two terms, and learns from all messages. Other
   * programs are not kept waiting.
   *
   * @param cluster has accepted a write
   */
  async recognise(cluster: ProgramCluster, electionTimeoutMs: number): Promise<ProbedRaft> {
    const { dialect, obstacle } = learnReading(this.#sample, this.#names);
    const failoverMs = (dialect ?? obstacle) && (await this.#exercise(cluster, electionTimeoutMs));
    const reading = learnReading(this.#sample, this.#names);
    const source = reading.dialect ? 'messages' : this.#printsLeader ? 'state lines' : null;
    return {
      ...reading,
      leaderSource: this.#names.group === undefined ? source : null,
      names: this.#names,
      printsState: this.#printsState,
      failoverMs: failoverMs || null,
    };
  }

  get #sample(): RawSample {
    return { messages: this.#messages, calmLength: this.#calmLength, roster: this.#roster };
  }

  /**
   * Lets the cluster become quiet, cuts its leader off until there is another, and writes again.
   *
   * @returns how long a follower waited before it stood for election
   */
  async #exercise(cluster: ProgramCluster, electionTimeoutMs: number): Promise<number | null> {
    const { clock, nodes } = cluster;
    const read = () => readSample(this.#sample, this.#names).messages;
    const waitUntil = async (isDone: (news: readonly SentMessage[]) => boolean) => {
      const start = read().length;
      for (let ms = 0; ms < MAX_WAIT_TIMEOUTS * electionTimeoutMs; ms += POLL_MS) {
        if (isDone(read().slice(start))) return true;
        await clock.sleep(POLL_MS);
      }
      return false;
    };
    const messages = read();
    const [first] = findLeaderTerms(messages);
    // If a field has another name, the messages of two terms help to find it.
    const leader =
      first?.leader ?? messages.findLast((message) => getEntries(message).length > 0)?.from;
    const isAppend = ({ kind, isYes }: SentMessage) => kind === first?.appends[0]?.kind && !isYes;
    const isLater = (message: SentMessage) =>
      getNumber(message, 'term') > (first?.term ?? Infinity);
    if (leader === undefined) return null;
    const isQuiet = (news: readonly SentMessage[]) =>
      isSteady(news.filter(isAppend), nodes.length - 1);
    await waitUntil(isQuiet);
    this.#calmLength = this.#messages.length;
    const followers = nodes.filter((node) => node !== leader);
    await cluster.block(followers.map((to) => ({ from: leader, to, carries: 'both' })));
    const blockedNs = clock.nowNs();
    const hasCampaign = await waitUntil((news) =>
      news.some((message) => message.from !== leader && isLater(message) && isAsking(message)),
    );
    const failoverMs = Math.ceil((clock.nowNs() - blockedNs) / NS_PER_MS);
    if (nodes.length === 2) await cluster.heal();
    const hasLeader = (news: readonly SentMessage[]) => news.filter(isLater).some(isAppend);
    if (hasCampaign && (await waitUntil(hasLeader))) {
      await cluster.heal();
      await cluster.writeTogether();
      await waitUntil(isQuiet);
    }
    return hasCampaign ? failoverMs : null;
  }
}

/** Finds the nodes of a cluster of programs by the names in their messages. */
export function makeRoster(nodeCount: number): NodeDirectory {
  const ids = new Map(listNodeNames(nodeCount).map((name, i) => [name, i + 1]));
  return { nodeCount, findNode: (name) => ids.get(typeof name === 'number' ? `n${name}` : name) };
}

/** Whether the last rounds of AppendEntries brought nothing new. */
function isSteady(appends: readonly SentMessage[], followers: number): boolean {
  const last = appends.slice(-3 * followers);
  const news = new Set(
    last.map((message) => `${getLastIndex(message)} ${getNumber(message, 'leaderCommit')}`),
  );
  return last.length === 3 * followers && news.size === 1;
}

/** Whether there are events from which rules can be checked. */
export function isRecognised(raft: ProbedRaft | null | undefined): raft is ProbedRaft {
  return Boolean(raft?.dialect ?? raft?.printsState);
}

/** How the program is read, as a phrase for the user. Null if it does not look like a Raft. */
export function describeRaft({ dialect, printsState, obstacle, fix }: ProbedRaft): string | null {
  const ways = [
    dialect &&
      `its ${dialect.vote.title} and ${dialect.append.title} messages, whose fields allow checking ${countRules(dialect)} of ${MESSAGE_RULES.length} rules`,
    printsState && 'its state lines',
  ].filter(Boolean);
  const seen = ways.length > 0 ? `detected from ${ways.join(', and from ')}` : 'no rule is checked';
  if (obstacle === null) return ways.length > 0 ? seen : null;
  const why = ways.length > 0 ? `${seen}. Other rules are not checked in the messages` : seen;
  const advice = fix === null ? 'Print state lines' : `Add 'raft: ${fix}' to splitbrain.yaml`;
  return `${why}, because ${obstacle}. ${advice} to check ${ways.length > 0 ? 'more' : 'them'} (docs/check-raft-rules.md)`;
}
