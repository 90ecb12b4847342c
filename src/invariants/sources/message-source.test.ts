import { describe, expect, test } from 'vitest';
import {
  checkMessages,
  learn,
  makeRoster,
  type Program,
  Script,
  type Spelling,
} from '../testing/conversation.ts';
import { learnReading, type RawSample } from './message-reading.ts';

type Play = (script: Script, restart: (node: number) => void) => void;

const rename =
  (change: (name: string) => string): Spelling =>
  (body) =>
    Object.fromEntries(Object.entries(body).map(([name, value]) => [change(name), value]));
const without =
  (...names: string[]): Spelling =>
  (body) =>
    Object.fromEntries(Object.entries(body).filter(([name]) => !names.includes(name)));
const shift =
  (by: number, ...names: string[]): Spelling =>
  (body) =>
    Object.fromEntries(
      Object.entries(body).map(([name, value]) => [
        name,
        names.includes(name) ? Number(value) + by : value,
      ]),
    );
const ZEROS = {
  lastLogIndex: 0,
  lastLogTerm: 0,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: null,
  success: false,
};

/** Envelopes that repeat the term of their message. */
const ENVELOPES: Readonly<Record<string, Spelling>> = {
  'an envelope that repeats the term': ({ type, msg_id, in_reply_to, ...payload }, from) => ({
    type,
    msg_id,
    in_reply_to,
    from: `n${from}`,
    term: payload.term,
    payload,
  }),
  'a header that repeats the term': ({ type, ...args }) => ({
    header: { type, term: args.term },
    args,
  }),
  'two envelopes that repeat the term': (message) => ({
    term: message.term,
    frame: { term: message.term, message: JSON.stringify(message) },
  }),
};

/** Forms in which correct programs send the same messages, with the same numbers for entries. */
const SPELLINGS: Readonly<Record<string, Spelling>> = {
  'the names of the paper': (body) => body,
  snake_case: rename((name) => name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)),
  PascalCase: rename((name) => name.replace(/^./, (letter) => letter.toUpperCase())),
  prefixes: rename((name) => ({ term: 'leaderTerm', success: 'isSuccess' })[name] ?? name),
  'no ids': without('msg_id', 'in_reply_to'),
  'no matchIndex': without('matchIndex'),
  'one name for ids': rename((name) => (/msg_id|in_reply_to/.test(name) ? 'rpcId' : name)),
  'zeros left out': (body) =>
    Object.fromEntries(Object.entries(body).filter(([, value]) => value !== 0)),
  'one struct for all messages': (body) => ({ ...ZEROS, ...body }),
  'nested arguments': ({ type, msg_id, in_reply_to, ...args }) => ({
    type,
    msg_id,
    in_reply_to,
    args,
  }),
  ...ENVELOPES,
  'one type for all replies': (body) => ('in_reply_to' in body ? { ...body, type: 'reply' } : body),
  'the length of the log as lastLogIndex': shift(1, 'lastLogIndex'),
  'a count as leaderCommit': shift(1, 'leaderCommit'),
};

const MISTAKES: readonly (readonly [invariant: string, message: string, play: Play])[] = [
  [
    'one vote per term',
    'c voted for both a and b in term 2',
    (script, restart) => {
      script.askVote(1, 3, 2, [2, 1])();
      restart(3);
      script.askVote(2, 3, 2, [2, 1])();
    },
  ],
  [
    'terms never decrease',
    'the term of c went from 2 back to 1',
    (script) => {
      script.askVote(2, 3, 2, [2, 1])();
      script.append(1, 3, 1, [2, 1], [1], 2)();
    },
  ],
  [
    'election safety',
    'b acted as the leader of term 2 with only 1 of 3 votes in the messages',
    (script) => {
      script.askVote(2, 3, 2, [2, 1]);
      script.append(2, 3, 2, [2, 1], [], 2);
    },
  ],
  [
    'election restriction',
    'c voted for b in term 2, whose log was behind its own: that log ended with entry 2 of term 1, and its own had entry 3 of term 1',
    (script) => {
      script.append(1, 3, 1, [2, 1], [1], 2)();
      script.askVote(2, 3, 2, [2, 1])();
    },
  ],
  [
    'acknowledged entries stay',
    'b had acknowledged entry 2 of term 1, but after a restart its log ends with entry 1 of term 1',
    (script, restart) => {
      restart(2);
      script.askVote(2, 3, 2, [1, 1]);
      // What is unclear in a later term changes nothing.
      script.askVote(1, 3, 3, [2, 1], { transfer: true });
    },
  ],
  [
    'log matching',
    'b accepted entries that follow entry 3 of term 1, although it cannot have that entry',
    (script) => script.append(1, 2, 1, [3, 1], [1], 2)(),
  ],
  [
    'committed on a majority',
    'a committed entry 3 in term 1 when only 1 of 3 voters had it: in that term, b had acknowledged entries up to 2, and c had acknowledged entries up to 2',
    (script) => {
      const reply = script.append(1, 2, 1, [2, 1], [1], 3);
      reply();
    },
  ],
  [
    'leader commits own term',
    'a committed entry 3 of term 1 while it led term 2, before any entry of its own term',
    (script) => {
      script.askVote(1, 2, 2, [3, 1])();
      script.append(1, 2, 2, [2, 1], [1], 2)();
      script.append(1, 2, 2, [3, 1], [], 3);
    },
  ],
];

const CORRECT: Readonly<Record<string, Play>> = {
  'a thread sends an answer of an old term late': (script) => {
    const reply = script.append(1, 3, 1, [2, 1], [1], 2);
    script.askVote(2, 3, 2, [2, 1]);
    script.askVote(1, 3, 3, [3, 1])();
    reply();
  },
  'a vote is sent after an answer to a later leader': (script) => {
    const vote = script.askVote(2, 3, 2, [2, 1]);
    script.askVote(1, 2, 3, [2, 1])();
    script.append(1, 3, 3, [2, 1], [3], 2)();
    vote();
  },
  'a candidate crashes before its term is on disk, and votes in that term': (script, restart) => {
    script.askVote(3, 1, 2, [2, 1]);
    restart(3);
    script.append(1, 3, 1, [2, 1], [], 2)();
    script.askVote(2, 3, 2, [2, 1])();
  },
  'a leader sends entries before its own sync, and loses them': (script, restart) => {
    script.append(1, 2, 1, [2, 1], [1], 2);
    restart(1);
    script.askVote(1, 3, 2, [2, 1])();
  },
  'a follower removes entries for a new leader, and crashes before it answers': (
    script,
    restart,
  ) => {
    script.append(1, 3, 1, [2, 1], [1, 1], 2)();
    script.askVote(2, 1, 2, [2, 1])();
    script.append(2, 3, 2, [2, 1], [2], 2);
    restart(3);
    script.askVote(3, 1, 3, [2, 1]);
  },
  'a new leader repeats a commit of an earlier term': (script) => {
    script.askVote(2, 3, 2, [2, 1])();
    script.append(2, 3, 2, [2, 1], [], 1)();
    script.append(2, 3, 2, [2, 1], [], 2)();
  },
  'a leader commits an old entry that all nodes have': (script) => {
    script.askVote(1, 2, 2, [3, 1])();
    for (const to of [2, 3]) script.append(1, to, 2, [2, 1], [1], 2)();
    script.append(1, 2, 2, [3, 1], [], 3);
  },
  'a leader appends entries, but sends them only when it is elected again': (script) => {
    script.askVote(2, 3, 2, [2, 1])();
    script.askVote(2, 3, 3, [3, 2])();
    script.append(2, 3, 3, [2, 1], [2], 2)();
    script.askVote(3, 2, 4, [3, 2])();
    script.append(3, 2, 4, [3, 2], [4], 2)();
  },
  'a thread sends its old term with the commit index of a later leader': (script) => {
    script.askVote(2, 3, 2, [2, 1])();
    for (const to of [1, 3]) script.append(2, to, 2, [2, 1], [2], 2)();
    script.append(2, 1, 2, [3, 2], [], 3)();
    script.append(1, 3, 1, [2, 1], [], 3);
  },
  'a thread sends its old term with a commit index of its own later term': (script) => {
    script.askVote(1, 3, 2, [2, 1])();
    script.append(1, 3, 2, [2, 1], [2], 2)();
    script.append(1, 2, 1, [2, 1], [], 3);
  },
  'a snapshot is inside a request': (script) => {
    script.append(1, 2, 1, [2, 1], [1, 1], 2)();
    const request = {
      type: 'AppendEntries',
      term: 1,
      prevLogIndex: 4,
      prevLogTerm: 1,
      snapshot: 'AA==',
    };
    script.call(1, 3, request, { success: true, matchIndex: 4 })();
    script.append(1, 3, 1, [4, 1], [1], 4)();
  },
  'a follower accepts a heartbeat unchecked': (script) => {
    script.append(1, 2, 1, [7, 1], [], 2)();
    script.askVote(2, 3, 2, [2, 1]);
  },
  'a follower gets a snapshot': (script) => {
    script.append(1, 2, 1, [2, 1], [1, 1], 2)();
    script.call(1, 3, { type: 'InstallSnapshot', term: 1, lastIncludedIndex: 4 }, {})();
    script.append(1, 3, 1, [4, 1], [1], 4)();
  },
  'a node grants a late request of the leader, after a vote for its rival': (script) => {
    script.askVote(1, 3, 2, [2, 1])();
    script.askVote(2, 1, 3, [2, 1])();
    script.askVote(1, 3, 3, [2, 1])();
    script.append(2, 3, 3, [2, 1], [], 2)();
    script.askVote(2, 3, 3, [2, 1])();
  },
  'a leader is elected by requests with a flag that the sample did not have': (script) => {
    script.askVote(2, 3, 2, [2, 1], { transfer: true })();
    script.append(2, 3, 2, [2, 1], [2], 2)();
  },
};

describe.each(Object.entries(SPELLINGS))('messages with %s', (_, spell) => {
  test('show each mistake', () => {
    for (const [invariant, message, play] of MISTAKES) {
      expect(checkMessages(play, { spell }).findings[0]).toMatchObject({ invariant, message });
    }
  });

  test('show no mistake in what correct Rafts do', () => {
    for (const [name, play] of Object.entries(CORRECT)) {
      expect(checkMessages(play, { spell }).findings, name).toEqual([]);
    }
  });
});

test.each(Object.entries(ENVELOPES))('%s hides no case of any rule', (_, wrap) => {
  const refusals: Play = (script) => {
    const request = { type: 'RequestVote', term: 2, lastLogIndex: 1, lastLogTerm: 1 };
    script.call(2, 3, request, { voteGranted: false })();
    const append = { type: 'AppendEntries', term: 1, prevLogIndex: 5, prevLogTerm: 1, entries: [] };
    script.call(1, 3, { ...append, leaderCommit: 2 }, { success: false, matchIndex: 2 })();
  };
  for (const plain of [without(), without('msg_id', 'in_reply_to')]) {
    const spell: Spelling = (body, from) => JSON.parse(JSON.stringify(wrap(plain(body), from)));
    for (const play of [refusals, ...Object.values(CORRECT)]) {
      const count = (program: Program) =>
        Object.entries(checkMessages(play, program).cases?.messages ?? {}).map(
          ([rule, { decided, blind }]) => [rule, decided, blind],
        );
      expect(count({ spell })).toEqual(count({ spell: plain }));
    }
  }
});

test.each([-1, 1])('entries may be numbered with an offset of %i', (by) => {
  const spell = shift(by, 'lastLogIndex', 'prevLogIndex', 'leaderCommit', 'matchIndex');
  for (const [invariant, , play] of MISTAKES) {
    expect(checkMessages(play, { spell }).findings[0]?.invariant).toBe(invariant);
  }
  for (const play of Object.values(CORRECT))
    expect(checkMessages(play, { spell }).findings).toEqual([]);
});

describe.each([
  ['ids', SPELLINGS.snake_case],
  ['no ids', SPELLINGS['no ids']],
])('with %s', (_, spell) => {
  test.each([{ type: 'PreVote' }, { preVote: true }, { canvass: true }, { phase: 'poll' }])(
    'a pre-vote with %o is no vote',
    (mark) => {
      const prelude: Program['prelude'] = (script, from, term, end) => {
        for (const to of [1, 2, 3]) if (to !== from) script.askVote(from, to, term, end, mark)();
      };
      const play: Play = (script) => {
        for (const from of [1, 2]) script.askVote(from, 3, 2, [2, 1], mark)();
        script.askVote(2, 3, 2, [2, 1])();
      };
      const program = { prelude, ...(spell && { spell }) };
      expect(checkMessages(play, program).findings).toEqual([]);
      expect(checkMessages(MISTAKES[0]?.[2] ?? play, program).findings).toHaveLength(1);
    },
  );
});

test('a pre-vote shows entries that a restart has lost, but may be older than an answer', () => {
  const mark = { type: 'PreVote' };
  const prelude: Program['prelude'] = (script, from, term, end) => {
    for (const to of [1, 2, 3]) if (to !== from) script.askVote(from, to, term, end, mark)();
  };
  const check = (play: Play) => checkMessages(play, { prelude });
  const { findings, story } = check((script, restart) => {
    restart(2);
    script.askVote(2, 3, 2, [1, 1], mark);
  });
  expect(findings[0]?.message).toBe(
    'b had acknowledged entry 2 of term 1, but after a restart its log ends with entry 1 of term 1',
  );
  expect(story?.at(-1)?.text).toMatch(/^asks for pre-votes/);
  const late = check((script, restart) => {
    restart(2);
    script.append(1, 2, 1, [2, 1], [1], 2)();
    script.askVote(2, 3, 2, [2, 1], mark);
  });
  expect(late.findings).toEqual([]);
});

test('if replies do not say what they acknowledge, each counts for all requests before it', () => {
  const spell = without('msg_id', 'in_reply_to', 'matchIndex');
  expect(learn({ spell }).obstacle).toMatch(/neither the id of the request nor the index/);
  const commit = (script: Script) => script.append(1, 3, 1, [2, 1], [1], 3);
  const inTime: Play = (script) => {
    script.append(1, 2, 1, [2, 1], [1], 2)();
    commit(script);
  };
  expect(checkMessages(inTime, { spell }).findings).toEqual([]);
  expect(checkMessages(inTime, { spell }).cases?.messages?.['committed on a majority']).toEqual({
    decided: 0,
    blind: 2,
    blindBy: { AppendEntriesReply: 2 },
  });
  expect(checkMessages(commit, { spell }).findings[0]?.invariant).toBe('committed on a majority');
});

test('logs are understood if they begin with an entry, and heartbeats name entry 0', () => {
  const spell: Spelling = (body) => {
    const shift = (name: string) => (name in body ? { [name]: Number(body[name]) + 1 } : {});
    const names = ['prevLogIndex', 'lastLogIndex', 'matchIndex'];
    return Object.assign({ ...body }, ...names.map(shift));
  };
  const prelude = (script: Script, candidate: number) => {
    if (candidate !== 1) return;
    script.askVote(1, 2, 1, [0, 0])();
    script.append(1, 2, 1, [-1, 0], []);
  };
  expect(learn({ spell, prelude }).dialect?.log).toMatchObject({
    emptyIndex: 1,
    lastIndexOffset: 0,
  });
});

test('a flag in the replies to heartbeats does not hide the other replies', () => {
  let last: unknown;
  const spell: Spelling = (body) => {
    if ('entries' in body) last = body.entries;
    return 'success' in body
      ? { ...body, heartbeat: Array.isArray(last) && last.length === 0 }
      : body;
  };
  const { findings, rules } = checkMessages(() => {}, { spell });
  expect(findings).toEqual([]);
  expect(rules?.messages).toContain('committed on a majority');
});

test('other names of fields are recognised only if the user gives them', () => {
  const spell = rename((name) => ({ term: 'epoch', prevLogIndex: 'after' })[name] ?? name);
  expect(learn({ spell }).dialect).toBeNull();
  expect(
    learn({ spell, names: { term: 'epoch', prevLogIndex: 'after' } }).dialect?.log,
  ).toMatchObject({ commitOffset: 0 });
});

test('the story names the nodes, and marks the wrong event and what it contradicts', () => {
  const { story = [], advice } = checkMessages(MISTAKES[0]?.[2] ?? (() => {}));
  const marked = story.filter(({ isWrong, isPremise }) => isWrong || isPremise);
  expect(marked.map(({ text }) => text)).toEqual([
    'votes for a in term 2',
    'votes for b in term 2',
  ]);
  expect(story.map(({ text }) => text)).toContain('restarts after a crash');
  expect(advice?.look).toContain('has not written its vote');
});

test('a missing name is found by trying the other properties', () => {
  const spell = rename((name) => (name === 'prevLogIndex' ? 'after' : name));
  expect(learn({ spell })).toMatchObject({ dialect: null, fix: '{ prevLogIndex: after }' });
});

test('of several names that fit, the most similar one is suggested, and never an id', () => {
  const misspell = rename((name) => (name === 'prevLogTerm' ? 'prevLogTrem' : name));
  const spell: Spelling = (body) => ({ attempt: 1, ...misspell(body) });
  expect(learn({ spell }).fix).toBe('{ prevLogTerm: prevLogTrem }');
});

test('a field can have another name in each type of message', () => {
  const short = rename((name) => name.replace(/^(last|prev)Log/, 'log'));
  const spell: Spelling = ({ success, ...body }) =>
    short(success === false ? { ...body, reject: true } : body);
  const types = {
    RequestVote: { lastLogIndex: 'logIndex', lastLogTerm: 'logTerm' },
    AppendEntries: { prevLogIndex: 'logIndex', prevLogTerm: 'logTerm' },
    AppendEntriesReply: { success: 'not reject' },
  };
  for (const [invariant, , play] of MISTAKES) {
    expect(checkMessages(play, { spell, names: { types } }).findings[0]?.invariant).toBe(invariant);
  }
});

test('a campaign with a wrong last term contradicts what the node accepts later', () => {
  const { findings } = checkMessages((script) => {
    script.askVote(2, 3, 2, [2, 1])();
    script.append(2, 3, 2, [2, 1], [2], 2)();
    script.call(2, 1, { type: 'InstallSnapshot', term: 2, lastIncludedIndex: 3 }, {});
    script.askVote(1, 3, 3, [3, 1]);
    script.askVote(2, 3, 4, [3, 2])();
    script.append(2, 1, 4, [3, 2], [4], 2)();
  });
  expect(findings[0]?.message).toMatch(
    /^a accepted .* stood for election in term 3 with entry 3 of term 1/,
  );
});

describe('with several groups', () => {
  test('no rule is checked until the user names the property that distinguishes them', () => {
    const messages: RawSample['messages'][number][] = [];
    const inShard = (shard: number) =>
      new Script((from, to, body) => messages.push({ from, to, body: { ...body, shard } }));
    const firstShard = inShard(1);
    const other = inShard(2);
    firstShard.begin();
    for (const to of [1, 3]) other.askVote(2, to, 1, [0, 0])();
    for (let beat = 0; beat < 4; beat++) {
      for (const to of [2, 3]) firstShard.append(1, to, 1, [2, 1], [], 2)();
      for (const to of [1, 3]) other.append(2, to, 1, [0, 0], [], 0)();
    }
    const reading = learnReading(
      { messages, calmLength: messages.length, roster: makeRoster() },
      {},
    );
    expect(reading).toMatchObject({ dialect: null, fix: '{ group: shard }' });
  });

  test.each([
    ['two groups', 2, []],
    ['one group', 1, ['one vote per term']],
  ])('each is checked on its own: two votes in a term of %s', (_, secondShard, broken) => {
    let shard = 1;
    const { findings } = checkMessages(
      (script) => {
        script.askVote(1, 3, 2, [2, 1])();
        shard = secondShard;
        script.askVote(2, 3, 2, [2, 1])();
      },
      { spell: (body) => ({ ...body, shard }), names: { group: 'shard' } },
    );
    expect(findings.map(({ invariant }) => invariant)).toEqual(broken);
  });
});

describe('in a cluster with more nodes than the trial had', () => {
  const names = (count: number) => Array.from({ length: count }, (_, i) => `n${i + 1}`);
  const DECORATIONS: Record<string, (from: number, to: number, count: number) => object> = {
    'the names of both nodes': (from, to) => ({ leaderId: `n${from}`, dest: `n${to}` }),
    'the number of the sender': (from) => ({ me: from }),
    'a third node': (from, _, count) => ({ witness: from === 1 ? null : `n${count}` }),
    'a URL and a time': (from) => ({
      url: `http://127.0.0.1:800${from}`,
      at: `2026-01-01T00:00:0${from}.000Z`,
    }),
    'an address': (from) => ({ address: `n${from}:7000` }),
    'the size of the cluster': (_, __, count) => ({ size: count }),
    'a list of all nodes': (_, __, count) => ({ peers: names(count) }),
    'a map by node': (from) => ({ seen: { [`n${from}`]: 1 } }),
  };

  test.each(Object.entries(DECORATIONS))('messages with %s are understood', (_, decorate) => {
    let count = 3;
    const spell: Spelling = (body, from = 0, to = 0) => ({ ...body, ...decorate(from, to, count) });
    const { findings, lines } = checkMessages(
      (script) => {
        for (const to of [2, 4]) script.askVote(5, to, 2, [0, 0])();
      },
      { spell, nodeCount: 5, beforeRun: () => (count = 5) },
    );
    expect(lines.filter(({ ev }) => ev === 'unread')).toEqual([]);
    expect(findings.at(-1)?.invariant).toBe('election restriction');
  });
});

test.each<[string, Spelling]>([
  ['term 0', (body) => ('in_reply_to' in body ? { ...body, term: 0 } : body)],
  ['no term', ({ term, ...body }) => ('in_reply_to' in body ? body : { ...body, term })],
  [
    'an old term',
    (body) => ('in_reply_to' in body ? { ...body, term: Number(body.term) - 1 } : body),
  ],
])('the id of a reply with %s says what it answers', (_, change) => {
  const withOneId = SPELLINGS['one name for ids'] as Spelling;
  for (const spell of [change, (body: Parameters<Spelling>[0]) => withOneId(change(body))]) {
    expect(learn({ spell }).obstacle).toBeNull();
    for (const [invariant, message, play] of MISTAKES) {
      expect(checkMessages(play, { spell }).findings[0]).toMatchObject({ invariant, message });
    }
    for (const [name, play] of Object.entries(CORRECT)) {
      expect(checkMessages(play, { spell }).findings, name).toEqual([]);
    }
  }
});

describe('a reply acknowledges no more than its request offered', () => {
  const commitAlone = (script: Script) => {
    script.append(1, 2, 1, [2, 1], [1, 1, 1], 2);
    script.append(1, 2, 1, [5, 1], [], 5);
  };

  test.each([
    { type: 'Heartbeat', prevLogIndex: 2 },
    { type: 'Ping', sentAt: 1e12 },
    { type: 'InstallSnapshot', lastIncludedIndex: 2, lastIncludedTerm: 1, data: 'x'.repeat(40) },
    { type: 'MsgSnap', state: 'x'.repeat(40) },
  ])('%j', (request) => {
    const { findings } = checkMessages((script) => {
      script.call(1, 3, { ...request, term: 1 }, { success: true })();
      commitAlone(script);
    });
    expect(findings[0]?.invariant).toBe('committed on a majority');
  });

  test.each([
    { type: 'CatchUp', data: 'x'.repeat(40) },
    { type: 'InstallSnapshot', lastIncludedIndex: 2, data: [1], tail: 'x'.repeat(40) },
    { type: 'InstallSnapshot', lastIncludedIndex: 2, data: 'e30=', remaining: [{ term: 1 }] },
    { type: 'InstallSnapshot', lastIncludedIndex: 2, data: [1], rest: 'x'.repeat(40) },
  ])('%j may hold any entry, so the rule is blind', (request) => {
    const { findings, cases } = checkMessages((script) => {
      script.call(1, 3, { ...request, term: 1 }, {})();
      commitAlone(script);
    });
    expect(findings).toEqual([]);
    expect(cases?.messages?.['committed on a majority']).toMatchObject({
      decided: 1,
      blindBy: { [`${request.type}Reply`]: 1 },
    });
  });
});

test('heartbeats of their own type, and forwarded proposals, make no rule blind', () => {
  const beat = (script: Script, from: number, to: number, term: number, extra = {}) =>
    script.call(from, to, { type: 'Beat', term, me: from + 1, commit: 2, ...extra }, extra)();
  const rest = (script: Script) => {
    for (const to of [2, 3, 2, 3, 2, 3]) beat(script, 1, to, 1);
  };
  const { cases, lines } = checkMessages(
    (script) => {
      script.askVote(2, 3, 2, [2, 1])();
      beat(script, 2, 3, 2, { commit: 1, readHint: 2 ** 50 });
      script.append(2, 3, 2, [2, 1], [2], 2)();
      script.call(3, 2, { type: 'Propose', term: 0, entries: [{ term: 0, data: 'AA==' }] }, {});
      const command = { type: 'write', key: 1, value: 2 };
      const acknowledge = script.append(2, 3, 2, [3, 2], [2], 3);
      script.call(3, 2, { type: 'forward', entry: { term: 0, command } }, {});
      script.call(3, 2, { type: 'forward', term: 2, command }, {});
      acknowledge();
    },
    { rest, spell: (body) => ({ ...body, snapshot: { index: 0, term: 0, data: null } }) },
  );
  expect(lines.filter(({ ev }) => ev === 'unread')).toEqual([]);
  expect(Object.values(cases?.messages ?? {}).map(({ blind }) => blind)).toEqual(Array(10).fill(0));
});

test('heartbeats with a flag are no acknowledgements, and their commit index counts', () => {
  const beat = (script: Script, to: number, leaderCommit: number) =>
    script.call(1, to, { type: 'Beat', term: 1, leaderCommit }, { success: true })();
  const rest = (script: Script) => {
    for (let i = 0; i < 20; i++) beat(script, 2 + (i % 2), 2);
  };
  expect(learn({ rest }).obstacle).toBeNull();
  const { findings } = checkMessages(
    (script) => {
      script.append(1, 2, 1, [2, 1], [1], 2);
      beat(script, 3, 2);
      beat(script, 3, 3);
    },
    { rest },
  );
  expect(findings[0]?.invariant).toBe('committed on a majority');
});

test('if entries do not show their terms, the elections do', () => {
  const spell: Spelling = (body) =>
    Array.isArray(body.entries) ? { ...body, entries: body.entries.map(() => 'AA==') } : body;
  const { findings } = checkMessages(
    (script) => {
      script.append(1, 3, 1, [2, 1], [1], 2)();
      script.askVote(2, 1, 2, [2, 1])();
      script.append(2, 3, 2, [3, 2], [2], 2)();
    },
    { spell },
  );
  expect(findings[0]?.invariant).toBe('log matching');
});

test.each([
  { success: false, reason: 'the log does not match' },
  { type: 'error', code: 11, text: 'the log does not match' },
])('%j is a refusal', (reply) => {
  const { findings, lines } = checkMessages((script) => {
    const request = { type: 'AppendEntries', term: 1, prevLogIndex: 2, prevLogTerm: 1 };
    script.call(1, 2, { ...request, entries: [{ term: 1 }], leaderCommit: 2 }, reply)();
    script.append(1, 3, 1, [3, 1], [], 3);
  });
  expect(lines.filter(({ ev }) => ev === 'unread')).toEqual([]);
  expect(findings[0]?.invariant).toBe('committed on a majority');
});

test('a rule is checked only if it had a case', () => {
  const { rules, cases } = checkMessages(() => {});
  expect(cases?.messages?.['leader completeness']).toEqual({ decided: 0, blind: 0 });
  expect(cases?.messages?.['one vote per term']).toEqual({ decided: 3, blind: 0 });
  expect(rules?.messages).toContain('one vote per term');
  expect(rules?.messages).not.toContain('leader completeness');
});

describe('a commit without a majority after an entry', () => {
  const play = (entry: object) => (script: Script) => {
    const request = { type: 'AppendEntries', term: 1, prevLogIndex: 2, prevLogTerm: 1 };
    script.call(1, 2, { ...request, entries: [{ term: 1, ...entry }], leaderCommit: 3 }, {});
  };

  test.each(['n2.1', 'n2-17', 'n2:5', 'n2_1'])('with the id %s is a violation', (id) => {
    expect(checkMessages(play({ id })).findings[0]?.invariant).toBe('committed on a majority');
  });

  test.each([
    { voters: ['n1', 'n2'] },
    { remove: 'n3' },
    { members: { n1: 1, n2: 1 } },
    { op: 'remove n3' },
  ])('with %j is in doubt, unless the user says that the voters are fixed', (entry) => {
    const { findings, doubt, cases } = checkMessages(play(entry));
    expect(findings).toEqual([]);
    expect(doubt).toMatchObject({ invariant: 'committed on a majority', because: 'voters' });
    expect(cases?.messages?.['committed on a majority']?.decided).toBe(1);
    expect(checkMessages(play(entry), { names: { strict: true } }).findings).toHaveLength(1);
  });

  test('that lists voters is in doubt, also if the trial had such entries', () => {
    const addVoters = (entry: object) => ({ ...entry, voters: ['n1', 'n2'] });
    const spell: Spelling = (body) =>
      Array.isArray(body.entries) ? { ...body, entries: body.entries.map(addVoters) } : body;
    expect(checkMessages(play({}), { spell }).doubt?.because).toBe('voters');
  });

  test('that names the node which got the request, as writes did in the trial, is a violation', () => {
    const addOrigin = (entry: object) => ({ ...entry, origin: 'n3' });
    const spell: Spelling = (body) =>
      Array.isArray(body.entries) ? { ...body, entries: body.entries.map(addOrigin) } : body;
    expect(checkMessages(play({}), { spell }).findings).toHaveLength(1);
  });
});

describe('an error code in place of a flag', () => {
  const withCode =
    (yes: unknown, no: unknown): Spelling =>
    ({ success, voteGranted, ...body }) =>
      'in_reply_to' in body ? { ...body, err: (success ?? voteGranted) ? yes : no } : body;
  const refuse: Play = (script) => {
    const request = { type: 'AppendEntries', term: 1, prevLogIndex: 2, prevLogTerm: 1 };
    script.call(
      1,
      2,
      { ...request, entries: [{ term: 1 }], leaderCommit: 2 },
      { success: false },
    )();
    script.append(1, 2, 1, [3, 1], [], 3);
  };
  const inReplies = (success: string) => ({
    types: { AppendEntriesReply: { success }, RequestVoteReply: { success } },
  });

  test.each([
    ['OK', 'ErrMismatch', { success: 'err = OK' }],
    [0, 3, { success: 'err = 0' }],
    ['', 'stale', { success: 'not err' }],
    [undefined, 3, inReplies('err = 0')],
    [undefined, 'stale', inReplies('not err')],
  ])('%j says yes, and %j no, with %j', (yes, no, names) => {
    const program = { spell: withCode(yes, no), names };
    expect(learn(program).obstacle).toBeNull();
    for (const [invariant, , play] of MISTAKES) {
      expect(checkMessages(play, program).findings[0]?.invariant).toBe(invariant);
    }
    expect(checkMessages(refuse, program).findings[0]?.invariant).toBe('committed on a majority');
  });

  test.each([
    [{ err: 'OK' }, 'err = OK'],
    [{ err: null }, 'not err'],
    [{ code: 200, reject: false }, 'not reject'],
    [{ status: 'ok', accepted: true }, 'accepted'],
  ])('for replies with %j, the suggestion is %s', (yes, name) => {
    const spell: Spelling = ({ success, voteGranted, ...body }) =>
      'in_reply_to' in body ? { ...body, ...yes } : body;
    expect(learn({ spell }).fix).toBe(`{ success: ${name} }`);
  });
});
