import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { maskKnownSecrets, rememberSecrets } from '../../base/secrets/known-secrets.ts';
import { temporaryFolder } from '../../cli/testing/command.ts';
import type { ClusterConfig } from '../../contract/system.ts';
import { LogEvents } from './log-events.ts';

rememberSecrets([['NODE', 'made-up-name']]);

/** Saves the log of one node as a cluster does. */
function saveLog(lines: readonly string[], raftEvent: (line: string) => unknown): LogEvents {
  const { path: nodesFolder, remove } = temporaryFolder();
  onTestFinished(remove);
  const events = new LogEvents({ raftEvent }, ['a'], { nodesFolder } as ClusterConfig);
  const saved = lines.map((line, i) => {
    const printed = `${new Date(i).toISOString()} ${line}`;
    const masked = maskKnownSecrets(printed);
    if (masked !== printed) events.config.onMaskedLine?.(masked, printed);
    return `${masked}\n`;
  });
  writeFileSync(join(nodesFolder, '1.log'), saved.join(''));
  return events;
}

test('raftEvent gets each line once and unmasked, and its events hold no secret', () => {
  const lines: string[] = [];
  const events = saveLog(['starts', 'made-up-name leads\r'], (line) => {
    lines.push(line);
    return line.endsWith('leads') && { id: 'made-up-name', term: 3, role: 'leader' };
  });
  events.save();
  events.save();
  expect(lines).toEqual(['starts', 'made-up-name leads']);
  const saved = readFileSync(join(events.config.nodesFolder, 'raft.jsonl'), 'utf8');
  expect(saved).toContain('leader');
  expect(saved).not.toContain('made-up');
});

test('a mistake of raftEvent is reported without the secret, also where the line is cut', () => {
  const events = saveLog([`${'x'.repeat(290)} made-up-name`], (line) => {
    throw new Error(line.slice(-12));
  });
  expect(() => events.save()).toThrow(/threw '\$.NODE.' for this line: x+ \$.NODE.$/);
});
