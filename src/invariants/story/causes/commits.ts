import type { HeardReply, LineOfKind } from '../../events.ts';
import type { BrokenInvariant } from '../../finding.ts';
import { type CauseAnalysis, type CauseGuess, chooseGuess, type Records } from './records.ts';

/** For `leader commits own term`. */
export function diagnoseOldCommit(
  { events, entry }: BrokenInvariant,
  records: Records,
): CauseAnalysis | null {
  const [election, commit] = events;
  if (election === undefined || commit?.ev !== 'commit' || entry === undefined) return null;
  const { node, term, heard } = commit;
  const clues = [
    ...records.tell(election),
    ...records.tellWrong(commit, tellReplies(commit, records)),
  ];
  if (!records.isClear(election.time, commit.time)) return { clues };
  const replies = heard?.filter(({ inTerm }) => inTerm === term);
  if (replies?.length === 0) {
    const earlier = diagnoseEarlierRise(commit, election.time, records);
    return { ...earlier, clues: [...earlier.clues, ...clues] };
  }
  const reaching = replies?.filter(({ isYes, lastIndex = 0 }) => isYes && lastIndex >= entry.index);
  const guess = chooseGuess([
    'counts copies of old entries',
    reaching ? tellHeard(reaching.slice(-1), commit, records) : records.tell(commit),
    `Entry ${entry.index} is of term ${entry.term}, and ${records.name(node)} leads term ${term}. So it probably commits whatever a majority has, without checking that the term of that entry is its current term.`,
  ]);
  return { clues, guess };
}

/** A leader had its commit index before any reply of its term reached it. So it rose earlier. */
function diagnoseEarlierRise(
  commit: LineOfKind<'commit'>,
  electedNs: number,
  records: Records,
): CauseAnalysis {
  const { node, index, incarnation } = commit;
  const name = records.name(node);
  const isOwn = (line: { readonly incarnation: number }) => line.incarnation === incarnation;
  const last = records
    .list('commit', node, electedNs)
    .findLast((earlier) => isOwn(earlier) && earlier.term < commit.term);
  const accepted = records
    .list('acknowledge', node, electedNs)
    .filter((line) => isOwn(line) && line.time >= (last?.time ?? 0));
  const excess = accepted.find(
    ({ cause }) => (cause?.leaderCommit ?? 0) >= index && (cause?.lastIndex ?? index) < index,
  );
  const next = last && records.list('role', node, electedNs).find(({ term }) => term > last.term);
  const isAlone =
    last !== undefined && accepted.length === 0 && records.isClear(last.time, electedNs);
  const guess = chooseGuess(
    [
      'follower commits too much',
      records.tellRequest(excess),
      `${name} had this commit index before any reply of its term reached it. As a follower, it had received leaderCommit ${excess?.cause?.leaderCommit} in a request that ends at entry ${excess?.cause?.lastIndex}. So it probably commits beyond the last entry of a request.`,
    ],
    [
      'commit index rises between terms',
      isAlone && [
        ...records.tell(last),
        ...tellHigherTerm(last, electedNs, records),
        ...records.tell(next),
      ],
      `The commit index of ${name} rose from ${last?.index} to ${index} between its terms ${last?.term} and ${commit.term} as leader, and it accepted no request in between. So it probably raises the index itself, when it steps down or is elected.`,
    ],
  );
  return { clues: [], guess };
}

/**
 * The message that ended the term in which a leader made this commit. Its next election names it.
 */
function tellHigherTerm({ node, term }: LineOfKind<'commit'>, untilNs: number, records: Records) {
  const next = records
    .list('role', node, untilNs)
    .find((line) => line.role === 'leader' && line.term > term);
  if (next?.deposedBy === undefined) return [];
  const what = `${next.deposedBy.title} with the higher term ${next.deposedBy.term}`;
  return records.tellMessage({ ...next.deposedBy, to: node }, what, next);
}

/** For `committed on a majority`: what a leader counted instead of copies. */
export function diagnoseEarlyCommit(
  { events }: BrokenInvariant,
  records: Records,
): CauseAnalysis | null {
  const commit = events.at(-1);
  if (commit?.ev !== 'commit' || commit.heard === undefined) return null;
  const election = records.findRole('leader', commit.node, commit.term, commit.time);
  const isClear = records.isClear(election?.time ?? 0, commit.time);
  return {
    clues: [
      ...records.tell(election, ...events.slice(0, -1)),
      ...records.tellWrong(commit, isClear ? tellReplies(commit, records) : []),
    ],
    guess: isClear ? guessMiscount(commit, commit.heard, election, records) : undefined,
  };
}

function tellReplies(
  { heard = [], term, index }: LineOfKind<'commit'>,
  records: Records,
): string[] {
  return heard
    .filter(
      (reply) =>
        reply.lastIndex === undefined ||
        reply.lastIndex >= index ||
        (reply.isYes && reply.inTerm === term),
    )
    .map(({ from, term: ofTerm, isYes, lastIndex, matchIndex }) => {
      const match = matchIndex === undefined ? '' : `, matchIndex ${matchIndex}`;
      return `Last ${isYes ? 'acknowledgement' : 'refusal'} from ${records.name(from)}: success ${isYes}${match}, for a request of term ${ofTerm} up to entry ${lastIndex}`;
    });
}

function tellHeard(replies: readonly HeardReply[], commit: LineOfKind<'commit'>, records: Records) {
  return replies.flatMap(({ from, sent, isYes, term, lastIndex }) => {
    const what = `${isYes ? 'an acknowledgement' : 'a refusal'} of a request of term ${term} up to entry ${lastIndex}`;
    return records.tellMessage({ from, to: commit.node, sent }, what, commit);
  });
}

function guessMiscount(
  commit: LineOfKind<'commit'>,
  heard: readonly HeardReply[],
  election: LineOfKind<'role'> | undefined,
  records: Records,
): CauseGuess | undefined {
  const { node, term, index, time } = commit;
  const { nodes, majority } = records;
  const name = records.name(node);
  const valid = heard.filter((reply) => reply.isYes && reply.term === term);
  const reaches = ({ lastIndex = 0 }: HeardReply) => lastIndex >= index;
  const count = (more: readonly HeardReply[]) =>
    1 + new Set([...valid.filter(reaches), ...more].map(({ from }) => from)).size;
  const citeIfEnough = (more: readonly HeardReply[]) =>
    count(more) >= majority && tellHeard(more.slice(0, majority - 1), commit, records);
  // With exactly half of the copies, a wrong size of the majority explains it as well as any of
  // these.
  if (2 * count([]) === nodes.length) return undefined;
  const old = heard.filter((reply) => reply.isYes && reply.term < term && reaches(reply));
  const indexes = nodes.map((other) =>
    other === node ? index : (valid.find(({ from }) => from === other)?.lastIndex ?? 0),
  );
  const asText = indexes.map(String).sort().reverse();
  // If the indexes differ in their number of digits, sorting them as text may explain the commit.
  const isSameWidth = valid.every(({ lastIndex }) => `${lastIndex}`.length === `${index}`.length);
  // Some programs put the next index into this field.
  const isLastIndex = records
    .list('commit', null, time)
    .some((line) =>
      line.heard?.some((reply) => reply.isYes && reply.matchIndex === reply.lastIndex),
    );
  const boasts = valid.filter((reply) => !reaches(reply) && (reply.matchIndex ?? 0) >= index);
  return chooseGuess(
    [
      'follower reports its whole log',
      isLastIndex && citeIfEnough(boasts),
      `A follower answered with matchIndex ${boasts[0]?.matchIndex} to a request that ends at entry ${boasts[0]?.lastIndex}. So followers probably report the end of their own log. Only prevLogIndex plus the number of entries is known to match.`,
    ],
    [
      'counts late acknowledgements',
      citeIfEnough(old.filter(({ inTerm }) => inTerm === term)),
      `An acknowledgement of an earlier term arrived while ${name} led term ${term}. So it probably handles a reply without comparing its term with the current one.`,
    ],
    [
      'keeps matchIndex',
      citeIfEnough(old.filter(({ inTerm }) => inTerm < term)),
      `With the acknowledgements from an earlier term that it led, ${name} would have a majority. So it probably does not reset matchIndex to 0 when it is elected.`,
    ],
    [
      'sorts indexes as text',
      asText[majority - 1] === String(index) && tellHeard(valid.slice(-2), commit, records),
      `Sorted as text, the nodes’ indexes are ${asText.join(', ')}, with ${index} in the middle. So ${name} probably sorts them as strings instead of numbers.`,
    ],
    [
      'counts what it has sent',
      // Up to there, the value with which a leader starts matchIndex explains it as well.
      index > (election?.lastIndex ?? 0) + 1 &&
        isSameWidth &&
        citeIfEnough(valid.filter((reply) => !reaches(reply))),
      `The acknowledgements that ${name} had were for requests that end before entry ${index}. So it probably sets matchIndex to what it has sent so far (nextIndex − 1, or the end of its log), instead of the end of the request that was answered.`,
    ],
    [
      'counts refusals as copies',
      citeIfEnough(heard.filter((reply) => !reply.isYes && reply.term === term && reaches(reply))),
      `With the refusals, ${name} would have a majority. So it probably updates matchIndex without looking at success.`,
    ],
  );
}
