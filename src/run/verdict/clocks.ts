import { findLast, ofType, type RunRecords } from '../records/records.ts';
import type { SpeedPart } from '../records/verdict-parts/faults.ts';
import type { ClocksPart } from '../records/verdict-parts/nodes.ts';

export function summarizeSpeed({ run, observations }: RunRecords): SpeedPart {
  const { speed, speedObstacle } = run.config;
  const hasStallStayed = findLast(observations, 'normal speed')?.cure === 'none';
  return {
    ...(speed && { speed }),
    ...(hasStallStayed && { isAtNormalSpeedToo: true }),
    ...(speedObstacle && { speedObstacle }),
  };
}

export function summarizeClocks({ observations }: RunRecords): ClocksPart {
  return { clocks: ofType(observations, 'clock').map(({ type, ...clock }) => clock) };
}
