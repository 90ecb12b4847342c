import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { processesWith } from './signal-program.ts';

const INODE_COLUMN = { internet: 9, unix: 6 };

/**
 * Whether a program has a socket through which another program could reach it. Only Linux shows
 * that. Unix sockets without a name do not count: runtimes use them as pipes.
 *
 * @param dataFolder which no other program has
 */
export function hasSockets(dataFolder: string): boolean {
  return processesWith(dataFolder).some((id) => {
    const readTable = (name: string) =>
      (attempt(() => readFileSync(`/proc/${id}/net/${name}`, 'utf8')) ?? '')
        .split('\n')
        .map((row) => row.trim().split(/\s+/));
    const named = readTable('unix').filter((row) => row.length > INODE_COLUMN.unix + 1);
    const inodes = [
      ...['tcp', 'tcp6', 'udp', 'udp6'].flatMap(readTable).map((row) => row[INODE_COLUMN.internet]),
      ...named.map((row) => row[INODE_COLUMN.unix]),
    ];
    const descriptors = attempt(() => readdirSync(`/proc/${id}/fd`)) ?? [];
    const files = new Set(
      descriptors.map((descriptor) => attempt(() => readlinkSync(`/proc/${id}/fd/${descriptor}`))),
    );
    return inodes.some((inode) => files.has(`socket:[${inode}]`));
  });
}

/** A process may end, or close a file, while we look. */
function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
