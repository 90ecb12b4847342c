import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkObserved } from './check-traces.ts';
import type { TraceLine } from './events.ts';
import { MessageSource } from './sources/message-source.ts';
import { learn, makeRoster, Script } from './testing/conversation.ts';

const README = readFileSync(new URL('README.md', import.meta.url), 'utf8');
const TRACE = /```trace\n(.*?)\n```/s.exec(README)?.[1] ?? '';
const STEP = /^\d+ +n(\d) (?:restarts|→ n(\d) +(\w+) (\{.*\}))$/;

function formatEvent(line: TraceLine): string {
  const { time, node, source, incarnation, term, ev, cause, heard, ...rest } = {
    heard: null,
    ...line,
  };
  const fields = Object.entries({ term, ...rest }).filter(([, value]) => value !== undefined);
  return `     n${node}: ${ev}  ${fields.map(([name, value]) => `${name}=${value}`).join(' ')}`;
}

test("the messages in README's trace give the events and the finding that it shows", () => {
  const { dialect } = learn();
  if (dialect === null) throw new Error('the program was not recognised');
  const lines: TraceLine[] = [];
  const source = new MessageSource(dialect, {}, makeRoster(), (node, record) => {
    lines.push({ time: lines.length, node, ...record });
  });
  const nodes = [1, 2, 3];
  for (const node of nodes) source.started(node);
  new Script((from, to, body) => source.sent(from, to, body)()).begin();

  const replayed = TRACE.split('\n').flatMap((step) => {
    const [, from, to, type, body] = STEP.exec(step) ?? [];
    if (from === undefined) return [];
    const before = lines.length;
    if (body === undefined) source.started(Number(from));
    else source.sent(Number(from), Number(to), { type, ...JSON.parse(body) })();
    return [step, ...lines.slice(before).map(formatEvent)];
  });
  expect(replayed.join('\n')).toBe(TRACE);

  const { findings } = checkObserved(lines, { nodes, hasTrueTime: true, isComplete: true });
  expect(findings).toHaveLength(1);
  expect(README.replaceAll(/\s+/g, ' ')).toContain(findings[0]?.message);
});
