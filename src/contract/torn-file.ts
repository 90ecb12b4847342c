import type { NodeId } from '../base/network.ts';

/** What a torn power cut has kept of a file. A page has 4 KiB. */
export interface TornFile {
  readonly node: NodeId;
  /** Within its volume. */
  readonly path: string;
  readonly unsyncedPages: number;
  readonly keptPages: number;
}
