import { findLast, ofType, type RunRecords } from '../records/records.ts';
import type { OutsidePart } from '../records/verdict-parts/outside.ts';

/** Lists what nodes and clients have used beyond the run's own links and files. */
export function summarizeOutside({ observations }: RunRecords): OutsidePart {
  const otherAddresses = findLast(observations, 'client traffic')?.otherAddresses ?? [];
  const outside = findLast(observations, 'outside')?.connections;
  const copies = findLast(observations, 'copies')?.copies;
  const refusals = ofType(observations, 'refusal').map(({ what }) => what);
  return {
    ...(otherAddresses.length > 0 && { otherAddresses }),
    ...(outside !== undefined && { outside }),
    ...(copies !== undefined && { copies }),
    ...(refusals.length > 0 && { refusals }),
  };
}
