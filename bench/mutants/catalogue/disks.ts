import type { Mutant } from '../mutant.ts';

export const DISKS: readonly Mutant[] = [
  {
    id: 'E1',
    bug: 'A server never syncs its log.',
    needs: 'a power cut',
    rules: () => ({ node: { syncsBeforeReply: false } }),
  },
  {
    id: 'E3',
    bug: 'A leader counts itself before its own write is on disk.',
    needs: 'a leader that crashes before its write is on disk, together with a follower that lags',
    rules: () => ({ raft: { ownMatchIndex: (_durable, log) => log.lastIndex } }),
    core: { seeds: 5, breaks: ['committed on a majority'] },
  },
  {
    id: 'E4',
    bug: 'Entries that a follower removes from its log stay on its disk.',
    needs: 'a follower that replaces entries and restarts',
    rules: () => ({ node: { logsTruncation: false } }),
  },
  {
    id: 'E6',
    bug: 'A server does not sync the folder after it has created a file for its log.',
    needs: 'a power cut soon after a new segment of the log was started',
    rules: () => ({ node: { syncsNewSegment: false } }),
  },
  {
    id: 'E7',
    bug: 'A restarted server appends to its log after a record that was not written completely.',
    needs: 'a server that crashes while it writes, and restarts twice',
    rules: () => ({ node: { rewritesLastSegment: false } }),
  },
  {
    id: 'E8',
    bug: 'A damaged record in the middle of the log is taken for its end (with `--faults damage,crash`).',
    needs: 'a flipped bit in the log',
    faults: ['crash', 'damage'],
    rules: () => ({ node: { refusesCorruptedLog: false } }),
  },
  {
    id: 'E9',
    bug: 'A server ignores errors of its disk.',
    needs: 'a disk that fails once or is full, and a restart',
    rules: () => ({ node: { stopsAfterDiskError: false } }),
  },
];
