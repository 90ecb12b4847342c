import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { randomCases } from '../../../../checker/testing/random-cases.ts';
import type { AppendRequest } from '../messages.ts';
import { commonPrefix, logsOf } from '../testing/histories.ts';
import { acceptedAppend, appendRequest, logOf, rejectedAppend } from '../testing/messages.ts';
import { TestServer } from '../testing/server.ts';

const SEED = 20_261_125;

/** Terms in ascending order, as in a log. */
const log = fc
  .array(fc.integer({ min: 1, max: 6 }), { maxLength: 20 })
  .map((drawn) => [...drawn].sort((a, b) => a - b));

const logs = fc
  .array(fc.record({ from: fc.nat(), kept: fc.nat(), appended: fc.nat({ max: 5 }) }), {
    minLength: 1,
    maxLength: 9,
  })
  .map(logsOf);

/** Two logs from the same history, each cut off at a random index. */
const pair = fc
  .tuple(logs, fc.nat(), fc.nat(), fc.nat(), fc.nat())
  .map(([all, leader, leaderEnd, follower, followerEnd]) => {
    const cut = (at: number, end: number): number[] => {
      const whole = all[at % all.length] ?? [];
      return whole.slice(0, whole.length - (end % (whole.length + 1)));
    };
    return { leader: cut(leader, leaderEnd), follower: cut(follower, followerEnd) };
  });

/** Higher than all random terms. */
const TERM = 20;

function leaderOf(terms: readonly number[]): TestServer {
  const leader = new TestServer({ entries: logOf(...terms), term: TERM - 1 }).lead();
  leader.flush();
  leader.sync();
  return leader;
}

/**
 * Passes requests and replies between leader and follower until the leader has nothing more to
 * send.
 */
function repair(leaderLog: readonly number[], followerLog: readonly number[]) {
  const leader = leaderOf(leaderLog);
  const follower = new TestServer({ id: 2, entries: logOf(...followerLog), term: TERM - 1 });
  const probes: number[] = [];
  let refusals = 0;
  let toSend = leader.sentTo(2).filter(({ type }) => type === 'appendRequest');
  while (toSend.length > 0) {
    leader.clearEffects();
    for (const request of toSend as AppendRequest[]) {
      probes.push(request.prevLogIndex);
      const before = follower.effectsOf('send').length;
      follower.receive(1, request);
      for (const { message } of follower.effectsOf('send').slice(before)) {
        if (message.type === 'appendReply' && !message.success) refusals++;
        leader.receive(2, message);
      }
    }
    toSend = leader.sentTo(2);
  }
  const truncatedAt = follower
    .effectsOf('persist')
    .flatMap(({ truncateFrom }) => truncateFrom ?? []);
  return { probes, refusals, truncatedAt, end: follower.logTerms(logOf(...followerLog)) };
}

describe('§5.3 fast backup finds the same conflict as a naive search', () => {
  it('when a follower looks for the conflicting term and its first index', () => {
    const property = fc.property(
      log,
      fc.nat({ max: 22 }),
      fc.nat({ max: 7 }),
      (terms, at, term) => {
        const follower = new TestServer({ entries: logOf(...terms), term: TERM });
        const previous = { prevLogIndex: at, prevLogTerm: at === 0 ? 0 : term };
        follower.receive(2, appendRequest({ term: TERM, ...previous }));
        const own = terms[at - 1];
        // Entries with a higher term than the leader's at that index cannot match.
        const firstAbove = terms.findIndex((each) => each > previous.prevLogTerm);
        const skipped = firstAbove < 0 ? terms.length + 1 : firstAbove + 1;
        const naive =
          at === 0 || own === term
            ? acceptedAppend(TERM, at)
            : own === undefined || own > term
              ? rejectedAppend(TERM, 0, skipped, at)
              : rejectedAppend(TERM, own, terms.indexOf(own) + 1, at);
        expect(follower.sentTo(2)).toEqual([naive]);
      },
    );
    fc.assert(property, randomCases(500, SEED));
  });

  it('when a leader looks for the next index to try', () => {
    const property = fc.property(
      log,
      fc.nat({ max: 7 }),
      fc.nat({ max: 22 }),
      (terms, term, at) => {
        // The request was about the leader's last entry, so the follower has another term there.
        fc.pre(terms.length > 0 && term !== terms.at(-1));
        const leader = leaderOf(terms);
        leader.clearEffects().receive(2, rejectedAppend(TERM, term, at + 1, terms.length));
        let naive = Math.min(at, terms.length - 1);
        for (let index = 1; index < terms.length; index++) {
          if (term > 0 && terms[index - 1] === term) naive = index;
        }
        const [request] = leader.sentTo(2) as AppendRequest[];
        expect(request?.prevLogIndex).toBe(naive);
      },
    );
    fc.assert(property, randomCases(500, SEED));
  });
});

describe('§5.3 fast backup repairs any log', () => {
  it('so that it equals the leader’s log, and keeps the common prefix', () => {
    const property = fc.property(pair, ({ leader, follower }) => {
      const { end, truncatedAt } = repair(leader, follower);
      expect(end).toEqual([...leader, TERM]);
      const common = commonPrefix(leader, follower);
      expect(truncatedAt).toEqual(follower.length > common ? [common + 1] : []);
    });
    fc.assert(property, randomCases(1000, SEED));
  });

  it('with at most one rejection per extra term, plus one if the follower’s log is short', () => {
    // Each rejection names a lower term than the one before. The leader continues after its own
    // last entry of a term, or before the follower's first one, and before that the follower has
    // only lower terms.
    let most = 0;
    const property = fc.property(pair, ({ leader, follower }) => {
      const { refusals, probes } = repair(leader, follower);
      const own = new Set(follower.slice(commonPrefix(leader, follower)));
      const isShort = follower.length < leader.length;
      expect(refusals).toBeLessThanOrEqual(own.size + (isShort ? 1 : 0));
      expect(probes.slice(0, refusals + 1)).toEqual([...new Set(probes)].sort((a, b) => b - a));
      most = Math.max(most, refusals);
    });
    fc.assert(property, randomCases(1000, SEED));
    expect(most).toBeGreaterThanOrEqual(2);
  });

  it('with no more requests than a search entry by entry', () => {
    let saved = 0;
    const property = fc.property(pair, ({ leader, follower }) => {
      const oneByOne = leader.length - commonPrefix(leader, follower);
      const { refusals } = repair(leader, follower);
      expect(refusals).toBeLessThanOrEqual(oneByOne);
      saved += oneByOne - refusals;
    });
    const cases = randomCases(10_000, SEED);
    fc.assert(property, cases);
    expect(saved).toBeGreaterThan(0.4 * cases.runs);
  });
});
