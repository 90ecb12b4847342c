import { expect, test } from 'vitest';
import { findUncaught } from '../uncaught.ts';
import { type ExitFacts, judgeExit } from './judge-exit.ts';

const PANIC = { code: 2, log: ['panic: no leader', '', 'goroutine 1 [running]:', 'main.main()'] };
const NIL = { code: 2, log: PANIC.log.with(1, '[signal SIGSEGV: segmentation violation]') };
const CUT = { isKeptFromPeers: true };
const DISK = { isKeptFromDisk: true };
const panic = (words: string) => ({ code: 2, log: PANIC.log.with(0, `panic: ${words}`) });
const typeError = {
  log: [
    '^',
    'TypeError: x is not a function',
    '    at Timeout.syncDisk (a.js:1)',
    'Node.js v20.1.0',
  ],
};
const STACK = Array.from({ length: 30 }, (_, at) => `#${at} 0x00005617675a067f at store`);
const [ABORTED = [], SEGFAULTED = []] = ['6 (Aborted)', '11 (Segmentation fault)'].map((signal) => [
  `Got signal: ${signal}`,
  ...STACK,
]);
const afterDiskError = (code: number, ...parts: string[][]) => ({
  ...DISK,
  code,
  log: ['fdatasync: Input/output error', ...parts.flat()],
});
const LEASE = { allowedExits: ['(?i)^lost the lease'] };

test.each<[string, Partial<ExitFacts>, string]>([
  ['a plain exit', {}, 'finding'],
  ['code 0', { code: 0 }, 'finding'],
  ['a segfault', { code: 139 }, 'finding'],
  ['an abort with a long stack after a disk error', afterDiskError(134, ABORTED), 'excused disk'],
  ['the same in the first process', afterDiskError(139, ABORTED, SEGFAULTED), 'excused disk'],
  ['a segfault after a disk error', afterDiskError(139, SEGFAULTED), 'finding'],
  ['a segfault whose handler aborts', afterDiskError(139, SEGFAULTED, ABORTED), 'finding'],
  ['an exit at a start', { isStarting: true }, 'finding'],
  ['a cut-off exit', CUT, 'excused peers'],
  ['a cut-off exit with code 255', { ...CUT, code: 255 }, 'excused peers'],
  ['a cut-off segfault', { ...CUT, code: 139 }, 'finding'],
  ['a cut-off abort', { ...CUT, code: 134 }, 'finding'],
  ['a cut-off panic', { ...CUT, ...PANIC }, 'finding'],
  ['a cut-off panic at a start', { ...CUT, ...PANIC, isStarting: true }, 'excused peers'],
  ['a cut-off segfault at a start', { ...CUT, code: 139, isStarting: true }, 'finding'],
  ['the same in Go', { ...CUT, ...NIL, isStarting: true }, 'finding'],
  ['a panic about its disk', { ...panic('wal: sync failed'), ...DISK }, 'excused disk'],
  [
    'a panic about an I/O error',
    { ...panic('write: input/output error'), ...DISK },
    'excused disk',
  ],
  ['a panic after a timeout', { ...panic('context deadline exceeded'), ...DISK }, 'excused disk'],
  ['an abort after an I/O error', { code: 134, log: ['fsync: EIO'], ...DISK }, 'excused disk'],
  ['a silent abort without a disk', { code: 134, ...DISK }, 'excused disk unclear exit'],
  ['another panic without a disk', { ...PANIC, ...DISK }, 'excused disk unclear exit'],
  ['an assertion without a disk', { log: ['FATAL a > b'], ...DISK }, 'excused disk unclear exit'],
  [
    'a bad index without a disk',
    { ...panic('runtime error: index out of range'), ...DISK },
    'finding',
  ],
  ['a TypeError in a timer of its disk', { ...typeError, ...DISK }, 'finding'],
  ['the same after an I/O error', { log: ['EIO', ...typeError.log], ...DISK }, 'finding'],
  ['a logged null pointer', { log: ['ERROR java.lang.NullPointerException'], ...DISK }, 'finding'],
  ['an exit with a majority', { mayNeedEachPeer: true }, 'excused peers unknown quorum'],
  ['a panic with a majority', { ...PANIC, mayNeedEachPeer: true }, 'finding'],
  ['a segfault without a disk', { code: 139, isKeptFromDisk: true }, 'finding'],
  ['a nil pointer without a disk', { ...NIL, isKeptFromDisk: true }, 'finding'],
  [
    'a panic about a peer',
    { ...PANIC, log: PANIC.log.with(0, 'panic: peer n2 is temporarily unavailable') },
    'finding',
  ],
  [
    'a lack of processes',
    { ...PANIC, log: PANIC.log.with(0, 'panic: fork/exec sh: resource temporarily unavailable') },
    'error resources',
  ],
  ['our own I/O error', { log: ['EIO'], isKeptFromDisk: true }, 'excused disk'],
  ['a panic on damaged files', { ...PANIC, isDamaged: true }, 'excused damage'],
  ['a traced exit', { isTraced: true }, 'excused trace'],
  ['a start that is tried again', { isRetried: true }, 'excused restart policy'],
  ['a segfault that is tried again', { isRetried: true, code: 139 }, 'finding'],
  ['an allowed message', { ...LEASE, log: ['\x1b[31mLost the lease', 'bye'] }, 'excused allowed'],
  ['another message', { ...LEASE, log: ['lost the log'] }, 'finding'],
  ['an old message', { ...LEASE, log: ['lost the lease', ...Array(20).fill('ok')] }, 'finding'],
  ['a lack of memory', { ...CUT, isOutOfMemory: true }, 'error memory'],
  ['a SIGKILL', { code: 137, isDamaged: true }, 'error killed'],
  ["a watchdog's SIGKILL", { code: 137, log: ['disk stall detected'], ...DISK }, 'excused disk'],
  ['a silent one', { code: 137, ...DISK }, 'excused disk unclear exit'],
  ['a stop from outside', { code: 0, isStoppedFromOutside: true }, 'error outside'],
  ['a full disk', { ...CUT, log: ['ENOSPC', 'fatal: bye'] }, 'error resources'],
  ['a lack of files', { log: ['fatal: too many open files'] }, 'error resources'],
  ['an interrupted call', { log: ['fsync: EINTR'], hasListener: true }, 'error listener'],
  ['the same without our listener', { log: ['fsync: EINTR'] }, 'finding'],
  ['the exit of a removed member', { code: 0, isRemoved: true }, 'error removal'],
  ['an exit under the faults of others', { mayHaveUnseenFaults: true }, 'error other tool'],
  ['an allowed code', { code: 143, allowedExits: ['143'] }, 'excused allowed'],
  ['a panic with an allowed code', { ...PANIC, allowedExits: ['2'] }, 'finding'],
  ['a panic under them', { ...PANIC, mayHaveUnseenFaults: true }, 'finding'],
])('%s is judged', (_, { code = 1, log = [], ...facts }, expected) => {
  const judgement = judgeExit({ code, log, uncaught: findUncaught(log, code), ...facts });
  const { kind, why, doubt } = Object(judgement);
  expect([kind, why, doubt].filter(Boolean).join(' ')).toBe(expected);
});
