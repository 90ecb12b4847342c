import { expect, test } from 'vitest';
import { checkMessages, type Script } from '../testing/conversation.ts';

/** Node 2 leads term 2, and has committed its entries 3 to 6 without node 3. */
function checkInSecondTerm(play: (script: Script) => void) {
  return checkMessages((script) => {
    script.askVote(2, 1, 2, [2, 1])();
    script.append(2, 1, 2, [2, 1], [2, 2, 2, 2], 2)();
    script.append(2, 1, 2, [6, 2], [], 6)();
    play(script);
  });
}

const send = (body: object) => (script: Script) => script.call(2, 3, { term: 2, ...body }, {})();
const install = (lastIncludedIndex: number, lastIncludedTerm: number) => {
  return { type: 'InstallSnapshot', lastIncludedIndex, lastIncludedTerm };
};
const listSnapshots = (play: (script: Script) => void) =>
  checkInSecondTerm(play).lines.filter(({ ev }) => ev === 'snapshotSent');

test.each([
  [install(6, 2), 6],
  [{ type: 'catch_up', last_included_index: 6, data: [1] }, 6],
  [{ type: 7, snapshot: { data: 'e30='.repeat(5), metadata: { index: 6, term: 2 } } }, 6],
  [{ type: 'MsgSnap', upTo: 6 }, undefined],
])('%j is a snapshot', (body, index) => {
  expect(listSnapshots(send(body))).toMatchObject([{ node: 2, to: 3, ...(index && { index }) }]);
});

test('a reply, a request for a snapshot and a mention of one are no snapshots', () => {
  const found = listSnapshots((script) => {
    send({ ...install(6, 2), type: 'install_snapshot_res' })(script);
    send({ ...install(6, 2), in_reply_to: 1 })(script);
    send({ type: 'AppendEntries', lastIncludedIndex: 6 })(script);
    script.call(3, 2, { type: 'NeedSnapshot', term: 2 }, {});
  });
  expect(found).toEqual([]);
});

test('a snapshot with a wrong last term breaks a rule, and ends the story', () => {
  const {
    findings,
    story = [],
    advice,
  } = checkInSecondTerm((script) => {
    for (const body of [install(5, 2), install(5, 2), install(6, 1)]) send(body)(script);
  });
  expect(findings[0]).toMatchObject({
    invariant: 'log matching',
    message:
      'b sent c a snapshot that ends with entry 6 of term 1, although that entry of its log must be of term 2',
  });
  expect(story.filter(({ to }) => to === 3).map(({ text }) => text)).toEqual([
    'sends c a snapshot up to entry 6',
    'sends c lastIncludedTerm 1 for entry 6',
  ]);
  expect(advice?.look).toBe('');
});

test.each([
  ['the right term', install(6, 2)],
  ['a count for its index', install(3, 1)],
  ['an index from 0', install(2, 2)],
  ['no last term', install(6, 0)],
  ['the label of an earlier one in it', { ...install(6, 2), base: { lastIncludedTerm: 1 } }],
])('a snapshot with %s breaks no rule', (_, body) => {
  expect(checkInSecondTerm(send(body)).findings).toEqual([]);
});

test('prevLogTerm must be right, unless the request is a heartbeat or its sender was replaced', () => {
  const sendEntry = (script: Script) => script.append(2, 3, 2, [7, 3], [3], 6);
  expect(checkInSecondTerm(sendEntry).findings[0]?.message).toMatch(
    /^b sent c entries that follow entry 7 of term 3, although .* term 2$/,
  );
  const { findings } = checkInSecondTerm((script) => {
    script.append(2, 3, 2, [1, 2], [], 6);
    script.askVote(1, 2, 3, [6, 2])();
    script.append(1, 2, 3, [6, 2], [3, 3], 6)();
    sendEntry(script);
  });
  expect(findings).toEqual([]);
});

test.each([0, 1])('a candidate must not name term %i for the end of its snapshot', (term) => {
  const { findings } = checkInSecondTerm((script) => {
    send(install(6, 2))(script);
    script.askVote(3, 1, 3, [6, term]);
  });
  expect(findings[0]?.message).toBe(
    `c stood for election with entry 6 of term ${term}, although it cannot have that entry`,
  );
});
