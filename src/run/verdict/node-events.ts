import { nodeName } from '../../base/network.ts';
import { ofType, type RunRecords } from '../records/records.ts';
import type { NodeEventsPart } from '../records/verdict-parts/nodes.ts';
import { withdrawExcuses } from './restarts.ts';

/** When each node ran, and when it said that it leads. */
export function summarizeNodeEvents({ run, observations }: RunRecords): NodeEventsPart {
  const { nodeNames, evidence } = run.config.system;
  const lives = withdrawExcuses(ofType(observations, 'life'), nodeNames ?? [])
    .map(({ type, ...event }) => ({ ...event, name: nodeName(event.node, nodeNames) }))
    .sort((a, b) => a.atNs - b.atNs);
  const leadership = ofType(observations, 'leadership').map(({ type, ...change }) => change);
  return {
    ...(lives.length > 0 && { lives }),
    ...(leadership.length > 0 && !evidence.includes('traces') && { leadership }),
  };
}
