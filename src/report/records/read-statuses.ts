import { join } from 'node:path';
import type { StatusRecord } from '../../run/records/records.ts';
import { Excerpt } from './excerpt.ts';
import { forEachLine, type NodesFolder, parseObject } from './run-folder.ts';

const MAX_STATUSES = 10_000;

/** The terms and indexes that the nodes have reported to the `status` of a client. */
export function readStatuses({ path }: NodesFolder, focusNs: number): readonly StatusRecord[] {
  const excerpt = new Excerpt<StatusRecord>(focusNs, { count: MAX_STATUSES });
  forEachLine(join(path, '../observations.jsonl'), (line) => {
    const { type, ...status } = parseObject(line) ?? {};
    const isWhole = 'atNs' in status && Object.values(status).every(Number.isFinite);
    if (type === 'status' && isWhole) excerpt.add(status as unknown as StatusRecord);
  });
  return excerpt.finish().items;
}
