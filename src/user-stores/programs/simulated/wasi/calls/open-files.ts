import { DATA_FOLDER, ROOT_NODE } from '../../disk/disk-call.ts';

/** One of the three standard streams. */
export interface StandardStream {
  readonly stream: 0 | 1 | 2;
  flags: number;
}

/** An open file or folder on the disk. */
export interface OpenFile {
  readonly node: number;
  readonly isFolder: boolean;
  readonly canRead: boolean;
  readonly canWrite: boolean;
  /** The name under which the program finds a folder that is open from the start. */
  readonly mountedAs?: string;
  flags: number;
  position: number;
  /** The entries of a folder, in the format of fd_readdir, since the program began to list them. */
  listing?: Uint8Array;
}

export type Descriptor = StandardStream | OpenFile;

/** Flags of a descriptor. */
export const APPEND = 1;
export const NONBLOCK = 4;
/** A write is on the disk before it returns: O_DSYNC or O_SYNC. */
export const SYNCED: number = 2 | 16;

export function isStream(file: Descriptor): file is StandardStream {
  return 'stream' in file;
}

/** The open files of a program by their descriptors. */
export class OpenFiles {
  readonly #files: (Descriptor | undefined)[] = [
    { stream: 0, flags: 0 },
    { stream: 1, flags: 0 },
    { stream: 2, flags: 0 },
    mount(DATA_FOLDER),
    // C, Rust and Python look up relative paths here, Go in the folder that PWD names.
    mount('.'),
  ];

  get(descriptor: number): Descriptor | undefined {
    return this.#files[descriptor];
  }

  /** Returns an open file, or undefined if it is a stream or closed. */
  file(descriptor: number): OpenFile | undefined {
    const file = this.#files[descriptor];
    return file === undefined || isStream(file) ? undefined : file;
  }

  /** Returns the lowest free descriptor. */
  add(file: OpenFile): number {
    const free = this.#files.indexOf(undefined);
    const descriptor = free === -1 ? this.#files.length : free;
    this.#files[descriptor] = file;
    return descriptor;
  }

  /** Replaces what `descriptor` means. */
  set(descriptor: number, file: Descriptor | undefined): void {
    this.#files[descriptor] = file;
  }
}

function mount(mountedAs: string): OpenFile {
  const access = { canRead: true, canWrite: false, flags: 0, position: 0 };
  return { node: ROOT_NODE, isFolder: true, mountedAs, ...access };
}
