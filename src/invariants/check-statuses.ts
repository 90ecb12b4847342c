/** Checks the two rules of Raft that polls of the nodes' status can decide. */
import { type NodeId, type NodeNames, nodeName } from '../base/network.ts';
import type { CasesByRule } from '../contract/rule-cases.ts';
import type { Advice, Clue, TraceFinding } from '../contract/trace-check.ts';
import { stateRule } from './rules.ts';

/** What one node has answered at one moment. Its term is the store's own. */
export interface StatusPoll {
  readonly atNs: number;
  readonly node: NodeId;
  readonly incarnation: number;
  readonly leads: boolean;
  readonly term: number;
  readonly lastIndex?: number | undefined;
  readonly commitIndex?: number | undefined;
}

/** What the polls of a run show. Its times are those of the polls. */
interface StatusCheck {
  readonly cases: CasesByRule;
  /** The first break of each rule, earliest first. */
  readonly findings: readonly TraceFinding[];
  /** For the first of them. */
  readonly clues: readonly Clue[];
  readonly advice?: Advice;
}

/** A broken rule, with the poll that is wrong and the one that it contradicts. */
interface Contradiction {
  readonly rule: 'election safety' | 'leader completeness';
  readonly message: string;
  readonly premise: Clue;
  readonly wrong: Clue;
}

/** @param polls oldest first */
export function checkStatuses(polls: readonly StatusPoll[], names: NodeNames): StatusCheck {
  const confirmed = confirmPolls(polls);
  const leading = confirmed.filter(({ leads }) => leads);
  // A log that ends before its own commit index is counted in another way.
  const isComparable = leading.every(
    ({ lastIndex = Infinity, commitIndex = 0 }) => commitIndex <= lastIndex,
  );
  const leaders = listFirstPolls(leading);
  const commits = isComparable ? listHighestCommits(confirmed) : [];
  const successors = leaders.flatMap((leader) => {
    const commit = commits.findLast(({ term }) => term < leader.term);
    return commit && leader.lastIndex !== undefined ? { leader, commit } : [];
  });
  const broken = [
    leaders.flatMap((leader, at) => compareLeaders(leaders.slice(0, at), leader, names)),
    successors.flatMap(({ leader, commit }) => compareLogs(commit, leader, names)),
  ]
    .flatMap((all) => all.slice(0, 1))
    .sort((a, b) => findMomentNs(a) - findMomentNs(b));
  const [first] = broken;
  const hasLogs = commits.length > 0 && leaders.some(({ lastIndex }) => lastIndex !== undefined);
  return {
    cases: {
      'election safety': { decided: leaders.length, blind: 0 },
      ...(hasLogs && { 'leader completeness': { decided: successors.length, blind: 0 } }),
    },
    findings: broken.map(({ rule, message, premise, wrong }) => ({
      invariant: rule,
      message,
      events: [premise, wrong].map(({ node, time }) => ({ node, time })),
    })),
    clues: first ? [first.premise, first.wrong].sort((a, b) => a.time - b.time) : [],
    ...(first && { advice: { rule: stateRule(first.rule), look: '' } }),
  };
}

/**
 * A node may change while it answers, so that a poll mixes an old role with a new term. What two
 * polls in a row agree on was true between them: the role, the term, the lower commit index, and
 * at most the longer log.
 */
function confirmPolls(polls: readonly StatusPoll[]): readonly StatusPoll[] {
  const latest = new Map<NodeId, StatusPoll>();
  return polls.flatMap((poll) => {
    const last = latest.get(poll.node);
    latest.set(poll.node, poll);
    if (last?.incarnation !== poll.incarnation || last.term !== poll.term) return [];
    const join = (field: 'lastIndex' | 'commitIndex', pick: typeof Math.min) => {
      const [a, b] = [last[field], poll[field]];
      return a === undefined || b === undefined ? undefined : pick(a, b);
    };
    return {
      ...poll,
      leads: last.leads && poll.leads,
      lastIndex: join('lastIndex', Math.max),
      commitIndex: join('commitIndex', Math.min),
    };
  });
}

/** The first poll of each node in each term. A leader's log only grows after that. */
function listFirstPolls(polls: readonly StatusPoll[]): readonly StatusPoll[] {
  const firsts = new Map<string, StatusPoll>();
  for (const poll of polls) {
    const key = `${poll.node} ${poll.term}`;
    if (!firsts.has(key)) firsts.set(key, poll);
  }
  return [...firsts.values()];
}

/** The polls that raise the commit index, in the order of their terms. */
function listHighestCommits(polls: readonly StatusPoll[]): readonly StatusPoll[] {
  const commits: StatusPoll[] = [];
  for (const poll of polls.toSorted((a, b) => a.term - b.term)) {
    const last = commits.at(-1);
    if ((poll.commitIndex ?? 0) <= (last?.commitIndex ?? 0)) continue;
    if (last?.term === poll.term) commits.pop();
    commits.push(poll);
  }
  return commits;
}

function compareLeaders(
  earlier: readonly StatusPoll[],
  leader: StatusPoll,
  names: NodeNames,
): readonly Contradiction[] {
  const rival = earlier.find(({ term }) => term === leader.term);
  if (rival === undefined) return [];
  const text = `reported that it led term ${leader.term}`;
  return [
    {
      rule: 'election safety',
      message: `${nodeName(rival.node, names)} and ${nodeName(leader.node, names)} both reported that they led term ${leader.term}`,
      premise: { node: rival.node, time: rival.atNs, text },
      wrong: { node: leader.node, time: leader.atNs, text, isWrong: true },
    },
  ];
}

function compareLogs(
  commit: StatusPoll,
  leader: StatusPoll,
  names: NodeNames,
): readonly Contradiction[] {
  const { lastIndex = Infinity } = leader;
  const { commitIndex = 0 } = commit;
  if (lastIndex >= commitIndex) return [];
  const log = `led term ${leader.term} with a log that ended at entry ${lastIndex}`;
  const committed = `reported entry ${commitIndex} as committed in term ${commit.term}`;
  return [
    {
      rule: 'leader completeness',
      message: `${nodeName(leader.node, names)} ${log}, although ${nodeName(commit.node, names)} ${committed}`,
      premise: { node: commit.node, time: commit.atNs, text: committed },
      wrong: { node: leader.node, time: leader.atNs, text: log, isWrong: true },
    },
  ];
}

function findMomentNs({ premise, wrong }: Contradiction): number {
  return Math.max(premise.time, wrong.time);
}
