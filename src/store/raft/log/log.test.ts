import { describe, expect, it } from 'vitest';
import { logOf } from '../testing/messages.ts';
import { RaftLog } from './log.ts';

describe('a log', () => {
  it('refuses an entry that leaves a gap or exists already', () => {
    const log = new RaftLog(logOf(1, 1));
    expect(() => log.append({ index: 4, term: 1, command: '' })).toThrow('leaves a gap');
    expect(() => log.append({ index: 2, term: 1, command: '' })).toThrow('leaves a gap');
  });

  it('refuses a term that is lower than the previous one', () => {
    const log = new RaftLog(logOf(1, 3));
    expect(() => log.append({ index: 3, term: 2, command: '' })).toThrow('terms decrease');
  });

  it('refuses to truncate before its start or after its end', () => {
    const log = new RaftLog(logOf(1, 1));
    for (const from of [-1, 0, 3]) expect(() => log.truncateFrom(from)).toThrow('outside the log');
  });

  it('has term 0 and no entry at index 0', () => {
    expect(new RaftLog().termAt(0)).toBe(0);
    expect(new RaftLog().termAt(1)).toBeUndefined();
    expect(new RaftLog().slice(1, 9)).toEqual([]);
  });
});
