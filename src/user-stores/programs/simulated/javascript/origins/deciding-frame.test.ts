import { expect, test } from 'vitest';
import { findDecidingFrame } from './deciding-frame.ts';

/** `name:line`, with `*` for a call that has sent several kinds of message. */
function parseFrame(text: string) {
  const [, name, line, star] = /^(.*):(\d+)(\*?)$/.exec(text) ?? [];
  return { text, name: name || null, line: Number(line), column: 0, isShared: star === '*' };
}

test.each([
  ['send:9 reply:2 onVote:30 handle:4', 'onVote:30'],
  ['#sendMessage:9 sendAppendEntries:30 flush:4', 'sendAppendEntries:30'],
  ['tx:9* onVote:30 handle:4', 'onVote:30'],
  ['send:9 :22 broadcast:21 campaign:40', 'campaign:40'],
  ['send:9 :70 onRead:68', ':70'],
  ['send:9* handle:4* :2*', 'handle:4*'],
  ['send:9', 'send:9'],
])('of %s, the one that decided is %s', (stack, expected) => {
  expect(findDecidingFrame(stack.split(' ').map(parseFrame))?.text).toBe(expected);
});
