import {
  type DiskAnswer,
  type DiskCall,
  diskCall,
  OPEN,
  type ProgramDiskOperation,
} from './disk-call.ts';
import { answerCall } from './operations.ts';
import type { FileTree } from './volume.ts';

export const ROOT = 1;

/** Calls of a disk with paths as text. */
export class TestDisk {
  readonly volume: FileTree;

  constructor(volume: FileTree) {
    this.volume = volume;
  }

  call(operation: ProgramDiskOperation, args: Partial<DiskCall> = {}): DiskAnswer {
    return answerCall(this.volume, diskCall(operation, { node: ROOT, ...args }), 0);
  }

  /** A call about a path, with a second path if it needs one. */
  onPath(operation: ProgramDiskOperation, path: string, toPath = ''): DiskAnswer {
    const bytes = Buffer.from(toPath);
    return this.call(operation, { path: Buffer.from(path), toNode: ROOT, bytes });
  }

  /** Returns the number of the file. */
  create(path: string): number {
    return this.call('open', { path: Buffer.from(path), length: OPEN.create }).node;
  }

  write(node: number, position: number, text: string): DiskAnswer {
    return this.call('write', { node, position, bytes: Buffer.from(text) });
  }

  /** What is in a file, or null if there is none. */
  read(path: string): string | null {
    const { errno, node, size } = this.call('open', { path: Buffer.from(path) });
    if (errno !== 0) return null;
    const text = Buffer.from(this.call('read', { node, length: size }).bytes).toString();
    this.call('close', { node });
    return text;
  }
}
