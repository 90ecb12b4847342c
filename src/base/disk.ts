/** `error` is null on success. */
export type DiskCallback = (error: Error | null) => void;

/**
 * A folder of files. Once its callback was called, a write survives a crash of the process. It
 * survives a power cut only after `syncFile`, and for new, renamed and removed files
 * `syncDirectory`.
 */
export interface Disk {
  /** The names of all files, in ascending order. */
  list(done: (error: Error | null, names: readonly string[]) => void): void;
  read(name: string, done: (error: Error | null, bytes: Uint8Array) => void): void;
  /**
   * Appends to a file and creates it if it does not exist. Calls for the same file run in order.
   */
  append(name: string, bytes: Uint8Array, done: DiskCallback): void;
  rename(from: string, to: string, done: DiskCallback): void;
  remove(name: string, done: DiskCallback): void;
  /** Makes the content of a file survive a power cut (fdatasync). */
  syncFile(name: string, done: DiskCallback): void;
  /** Makes created, renamed and removed files survive a power cut. */
  syncDirectory(done: DiskCallback): void;
}
