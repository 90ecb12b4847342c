import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomCases } from '../../../../../checker/testing/random-cases.ts';
import { skipsWithoutLinux } from '../../../../base/testing/skip.ts';
import { OPEN } from './disk-call.ts';
import { ERRNO } from './errno.ts';
import { FILE_TYPE } from './names.ts';
import { TestDisk } from './testing.ts';
import { FileTree } from './volume.ts';

const CASES = randomCases(200, 1, 100);

const name = fc.constantFrom('a', 'b', 'c');
const path = fc.oneof(
  name,
  fc.tuple(name, name).map((names) => names.join('/')),
  fc.constantFrom('a/b/c', './a', 'a/../b'),
);
const small = fc.nat({ max: 12 });

/** A call by path, with the same meaning on both disks. */
const call = fc.oneof(
  fc.record({
    does: fc.constant('open' as const),
    path,
    flags: fc.constantFrom(
      0,
      OPEN.create,
      OPEN.create | OPEN.exclusive,
      OPEN.truncate,
      OPEN.folder,
    ),
  }),
  fc.record({
    does: fc.constant('write' as const),
    path,
    from: small,
    text: fc.string({ maxLength: 9 }),
  }),
  fc.record({
    does: fc.constant('read' as const),
    path,
    from: small,
    length: fc.integer({ min: 1, max: 12 }),
  }),
  fc.record({ does: fc.constant('resize' as const), path, length: small }),
  fc.record({
    does: fc.constantFrom('rename' as const, 'link' as const),
    path: path,
    toPath: path,
  }),
  fc.record({
    does: fc.constantFrom(
      'create folder' as const,
      'remove folder' as const,
      'remove file' as const,
      'stat' as const,
      'list' as const,
    ),
    path,
  }),
);
type Call = typeof call extends fc.Arbitrary<infer T> ? T : never;

/** What a call returned, or the name of its error. */
type Outcome = string;

const ERROR_NAMES = new Map<number, string>(
  Object.entries(ERRNO).map(([key, errno]) => [errno, `E${key.toUpperCase()}`]),
);

function callSimulated(disk: TestDisk, c: Call): Outcome {
  const open = (flags: number) => {
    const opened = disk.call('open', { path: Buffer.from(c.path), length: flags });
    if (opened.errno !== ERRNO.success) throw opened;
    return opened.node;
  };
  const check = (answer: ReturnType<TestDisk['call']>) => {
    if (answer.errno !== ERRNO.success) throw answer;
    return answer;
  };
  try {
    switch (c.does) {
      case 'open':
        open(c.flags);
        return 'done';
      case 'write':
        return `${check(disk.write(open(OPEN.write), c.from, c.text)).length}`;
      case 'read': {
        const answer = disk.call('read', { node: open(0), position: c.from, length: c.length });
        return Buffer.from(check(answer).bytes).toString();
      }
      case 'resize':
        check(disk.call('resize', { node: open(OPEN.write), length: c.length }));
        return 'done';
      case 'rename':
      case 'link':
        check(disk.onPath(c.does, c.path, c.toPath));
        return 'done';
      case 'stat': {
        const { isFolder, size, links } = check(disk.onPath('stat', c.path));
        return isFolder ? 'folder' : `file of ${size} bytes with ${links} names`;
      }
      case 'list':
        return namesIn(check(disk.call('list', { node: open(OPEN.folder), length: 1000 })).bytes);
      default:
        check(disk.onPath(c.does, c.path));
        return 'done';
    }
  } catch (answer) {
    return ERROR_NAMES.get((answer as { errno: number }).errno) ?? String(answer);
  }
}

function namesIn(listing: Uint8Array): string {
  const bytes = Buffer.from(listing);
  const names: string[] = [];
  for (let at = 0; at < bytes.length; at = Number(bytes.readBigUInt64LE(at))) {
    const end = at + 24 + bytes.readUInt32LE(at + 16);
    const isFolder = bytes[at + 20] === FILE_TYPE.folder;
    names.push(`${bytes.toString('latin1', at + 24, end)}${isFolder ? '/' : ''}`);
  }
  return names.slice(2).join(' ');
}

function callReal(folder: string, c: Call): Outcome {
  // `join` would resolve dots, and remove slashes at the end.
  const real = `${folder}/${c.path}`;
  const { O_CREAT, O_EXCL, O_TRUNC, O_DIRECTORY, O_RDWR } = fs.constants;
  const withFile = (flags: number, use: (file: number) => Outcome): Outcome => {
    const file = fs.openSync(real, flags);
    try {
      return use(file);
    } finally {
      fs.closeSync(file);
    }
  };
  const done = () => 'done';
  try {
    switch (c.does) {
      case 'open': {
        const has = (flag: number) => (c.flags & flag) !== 0;
        const truncates = has(OPEN.truncate) ? O_TRUNC : 0;
        const creates = (has(OPEN.create) ? O_CREAT : 0) | (has(OPEN.exclusive) ? O_EXCL : 0);
        return withFile(truncates | creates | (has(OPEN.folder) ? O_DIRECTORY : 0), done);
      }
      case 'write':
        return withFile(O_RDWR, (file) => `${fs.writeSync(file, c.text, c.from)}`);
      case 'read':
        return withFile(0, (file) => {
          const bytes = Buffer.alloc(c.length);
          return bytes.toString('utf8', 0, fs.readSync(file, bytes, 0, c.length, c.from));
        });
      case 'resize':
        return withFile(O_RDWR, (file) => {
          fs.ftruncateSync(file, c.length);
          return 'done';
        });
      case 'rename':
        fs.renameSync(real, `${folder}/${c.toPath}`);
        return 'done';
      case 'link':
        fs.linkSync(real, `${folder}/${c.toPath}`);
        return 'done';
      case 'create folder':
        fs.mkdirSync(real);
        return 'done';
      case 'remove folder':
        fs.rmdirSync(real);
        return 'done';
      case 'remove file':
        fs.unlinkSync(real);
        return 'done';
      case 'stat': {
        const stat = fs.statSync(real);
        return stat.isDirectory()
          ? 'folder'
          : `file of ${stat.size} bytes with ${stat.nlink} names`;
      }
      case 'list': {
        const entries = fs.readdirSync(real, { withFileTypes: true });
        return entries
          .map((e) => `${e.name}${e.isDirectory() ? '/' : ''}`)
          .sort()
          .join(' ');
      }
    }
  } catch (error) {
    return String((error as NodeJS.ErrnoException).code);
  }
}

// The simulated disk has the error codes of Linux. macOS has others, such as for unlinking a
// folder.
const isSkipped = skipsWithoutLinux('the simulated disk against a real one');

test.skipIf(isSkipped)('random calls have the same results as on a real disk', () => {
  const folder = fs.mkdtempSync(join(tmpdir(), 'splitbrain-disk-'));
  let runs = 0;
  const property = fc.property(fc.array(call, { minLength: 5, maxLength: 60 }), (calls) => {
    const real = join(folder, `${runs++}`);
    fs.mkdirSync(real);
    const disk = new TestDisk(new FileTree());
    for (const c of calls) expect([c, callSimulated(disk, c)]).toEqual([c, callReal(real, c)]);
    fs.rmSync(real, { recursive: true });
  });
  try {
    fc.assert(property, CASES);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
});
