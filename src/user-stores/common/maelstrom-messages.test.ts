import { expect, test } from 'vitest';
import { parseMessages } from './maelstrom-messages.ts';

const message = (type: string) => ({ src: 'n1', dest: 'n2', body: { type, text: '}{ \\" {' } });
const first = message('a');
const second = message('b');
const parsed = (message: typeof first) => ({ ...message, text: JSON.stringify(message.body) });

test('a line is a message', () => {
  expect(parseMessages(JSON.stringify(first))).toEqual([parsed(first)]);
});

test('threads that print at the same time put several messages into one line', () => {
  expect(parseMessages(`${JSON.stringify(first)}${JSON.stringify(second)} `)).toEqual([
    parsed(first),
    parsed(second),
  ]);
});

test('the text of a body stays as it was printed, wherever it is in the message', () => {
  const body =
    '{"type": "a", "9": 1.0, "1": [18446744073709551615, {"body": {}}], "text": "\\"]}"}';
  for (const line of [
    `{"dest": "n2", "body": ${body}}`,
    `{"body" : ${body} , "dest": "n2", "trace": {"body": {"type": "b"}}}`,
    `{"note": "body", "path": [{"body": {}}], "body":${body},"dest":"n2"}`,
  ]) {
    expect(parseMessages(line)?.map(({ text }) => text)).toEqual([body]);
  }
});

test.each([
  'Starting …',
  '{}',
  '{"dest":"n2"}',
  `log: ${JSON.stringify(first)}`,
  `${JSON.stringify(first)}done`,
  JSON.stringify(first).slice(0, -1),
  '}{'.repeat(1000),
])('%s is no message', (line) => {
  expect(parseMessages(line)).toBeNull();
});
