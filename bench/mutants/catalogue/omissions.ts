import type { Omission } from '../mutant.ts';

/** Bugs that no override of a rule can cause, and why they need no mutant. */
export const OMISSIONS: readonly Omission[] = [
  {
    id: 'A4',
    bug: 'A server forgets its vote when it steps down within a term.',
    why: 'only a new term resets the vote; A3 has the same consequence',
  },
  {
    id: 'A9',
    bug: 'A repeated vote counts twice.',
    why: 'a candidate keeps a set of voters',
  },
  {
    id: 'A13',
    bug: 'A candidate becomes leader although its term has passed while it waited.',
    why: 'the core never waits: each event is handled as a whole',
  },
  {
    id: 'A15',
    bug: 'A snapshot sets the current term.',
    why: 'a term only changes in an election or by a message with a higher one',
  },
  {
    id: 'A17',
    bug: 'A pre-vote counts as a vote.',
    why: 'the two have different messages and different sets of voters',
  },
  {
    id: 'B8',
    bug: 'A follower replaces one entry and keeps those after it.',
    why: 'the log can only be cut, and asserts that terms never decrease',
  },
  {
    id: 'B10',
    bug: 'A heartbeat carries a commit index that the follower has not reached.',
    why: 'that is how requests work; the follower limits it (B9 breaks that)',
  },
  {
    id: 'B16',
    bug: 'A rejection sets the next index below the match index.',
    why: 'the next index is always above the match index',
  },
  {
    id: 'B18',
    bug: 'A request that starts at index 0 appends entries again that a snapshot covers.',
    why: 'entries that a snapshot covers are left out before anything is appended',
  },
  {
    id: 'B21',
    bug: 'A command that waited while its leader stepped down is appended in the new term.',
    why: 'commands do not wait: they are appended or refused at once',
  },
  {
    id: 'B22',
    bug: 'A late rejection makes a leader cut its own log.',
    why: 'the core asserts that a leader never cuts its log',
  },
  {
    id: 'B23',
    bug: 'After a rejection, the leader leaves out an entry.',
    why: 'both ends of a request come from one number, and the log asserts that it has no gaps',
  },
  {
    id: 'B24',
    bug: 'A leader stops committing at the first entry of an earlier term.',
    why: 'it looks only at the highest index that a majority has',
  },
  {
    id: 'B25',
    bug: 'A request right after a snapshot has the wrong previous term.',
    why: 'the log keeps the term of the last entry that a snapshot covers',
  },
  {
    id: 'C1',
    bug: 'Any server answers reads from its own state.',
    why: 'that is --reads stale, which every night uses to test itself',
  },
  {
    id: 'C11',
    bug: 'Clocks deviate more than a lease allows.',
    why: 'not a bug of the store; the scenario slow-leader-clock makes such runs violations',
  },
  {
    id: 'C12',
    bug: 'A restarted server answers reads before it has applied its log.',
    why: 'C5 includes it',
  },
  {
    id: 'C14',
    bug: 'A read is answered although the leader has stepped down while it waited.',
    why: 'a server that steps down refuses its open reads in the same step',
  },
  {
    id: 'D11',
    bug: 'After a restart, the whole log is applied on top of the snapshot.',
    why: 'the store only accepts the next entry; D3 is the closest bug',
  },
  {
    id: 'E2',
    bug: 'Votes are not synced.',
    why: 'all records share one file and one sync; A16 has the same consequence',
  },
  {
    id: 'E5',
    bug: 'A crash leaves half of a file with the vote.',
    why: 'votes are records of the log, not a file of their own',
  },
  {
    id: 'E10',
    bug: 'Two writes to the log at once are mixed up.',
    why: 'the next write starts when the last one is on disk',
  },
  {
    id: 'E11',
    bug: 'A server returns with an empty disk under its old name.',
    why: 'a mistake of operators, not of the code; the fault `damage` makes it',
  },
  {
    id: 'G4',
    bug: 'Only the leader knows which commands were applied.',
    why: 'sessions are part of the replicated state; G1 has the same consequence',
  },
  {
    id: 'G7',
    bug: 'The result of a command depends on the server.',
    why: 'G5 is such a bug',
  },
  {
    id: 'G10',
    bug: 'Answers are matched to requests by their order.',
    why: 'each request has its own callback in the simulator and its own number on a socket',
  },
  {
    id: 'G12',
    bug: 'A snapshot loses what JSON cannot hold.',
    why: 'a snapshot carries the hash of the state, which is checked when it is read',
  },
  {
    id: 'G13',
    bug: 'Applying a command changes its entry in the log.',
    why: 'entries hold text',
  },
];
