import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { commit, FOLLOWER, LEADER, START } from './testing/traces.ts';
import { tracesFolder } from './testing/traces-folder.ts';

const traces = tracesFolder();
const { check } = traces;

describe('reading traces', () => {
  it('names nodes without a trace, and does not assume that their disks lacked an entry', () => {
    const { unread, findings } = check(LEADER);
    expect(unread).toEqual([
      'nodes/2.jsonl is missing or has no events',
      'nodes/3.jsonl is missing or has no events',
    ]);
    expect(findings).toEqual([]);
  });

  it('counts the starts of each node and lists disk failures', () => {
    const { starts, diskFailures } = check(
      [...LEADER, [1, { ev: 'diskFailed', message: 'ENOSPC' }], [1, { ...START, votedFor: 1 }]],
      FOLLOWER,
    );
    expect(starts).toEqual({ 1: 2, 2: 1 });
    expect(diskFailures).toEqual([{ node: 1, message: 'ENOSPC' }]);
  });

  it('skips a line that was cut off by a kill before the next start', () => {
    check(LEADER, FOLLOWER);
    const file = join(traces.path, '2.jsonl');
    const start = JSON.stringify({ time: 9, node: 2, incarnation: 2, term: 1, ...START });
    appendFileSync(file, `{"time":8,"node":2,"inc\n${start}\n`);
    const { unread, starts } = traces.checkAgain();
    expect(unread).toEqual(['nodes/3.jsonl is missing or has no events']);
    expect(starts[2]).toBe(2);
  });

  it('stops at a line that is not an event, and names it', () => {
    check(LEADER, FOLLOWER);
    const file = join(traces.path, '2.jsonl');
    appendFileSync(file, `{"time":8,"no\n${JSON.stringify({ term: 1, ...commit(7) })}\n`);
    const { unread, findings } = traces.checkAgain();
    expect(unread[0]).toBe('nodes/2.jsonl:7 is not an event; the rest of the file was skipped');
    expect(findings).toEqual([]);
  });

  it('skips a last line that was cut off by a kill', () => {
    check(LEADER, FOLLOWER);
    writeFileSync(join(traces.path, '3.jsonl'), '{"time":1,"node":3,"te');
    expect(traces.checkAgain().findings).toEqual([]);
  });
});
