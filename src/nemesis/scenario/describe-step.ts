/** Says in words what a step of a scenario has done. */
import { plural } from '../../../checker/plural.ts';
import type { NodeNames } from '../../base/network.ts';
import type { LinkEnd } from '../faults/fields.ts';
import { getFaultType } from '../faults/list.ts';
import { endpointNames } from '../targets/links.ts';
import { describeCondition } from './conditions.ts';
import type { Action, ClientsAction, HealAction, Step } from './scenario.ts';

const TARGETS = {
  leader: 'the leader',
  'old-leader': 'the former leader',
  follower: 'a follower',
  'old-follower': 'the first follower',
  'other-follower': 'the other follower',
  all: 'all nodes',
  clients: 'the clients',
};

/** What a round knows about a step that it has played. */
interface PlayedStep {
  readonly names: NodeNames;
  /** The number of each step of its scenario. */
  readonly numbers: ReadonlyMap<Step, string>;
  /** Set if the step only waited and did not act, because the round ended there. */
  readonly isGivenUp: boolean;
  /** What the step's fault did, as in the record of that fault. */
  readonly what: string | undefined;
}

/** `waited until another node leads, then isolated n3 (leader)`, without the steps within it. */
export function describeStep(step: Step, played: PlayedStep): string {
  const { waitUntil, waitMs, action } = step;
  const parts = [
    waitUntil && `waited until ${describeCondition(waitUntil, played.names)}`,
    waitMs && !played.isGivenUp && `waited ${formatMs(waitMs)}`,
    action && !played.isGivenUp && describeAction(action, played),
  ];
  return parts.filter(Boolean).join(', then ') || 'did nothing';
}

function describeAction(action: Action, played: PlayedStep): string {
  switch (action.type) {
    case 'clients':
      return describeClients(action, played.names);
    case 'heal':
      return describeHeal(action, played);
    case 'fault': {
      const { fault, forMs, until } = action;
      const length = forMs ? `, for ${until ? 'at most ' : ''}${formatMs(forMs)}` : '';
      return (played.what ?? `could not cause ${getFaultType(fault).noun}`) + length;
    }
    case 'repeat':
      return `played the steps within it ${plural(action.times, 'time')}`;
    case 'sequence':
      return 'played the steps within it';
  }
}

function describeHeal({ what, links }: HealAction, { names, numbers }: PlayedStep): string {
  const [step, number] =
    [...numbers].find(([{ action }]) => action?.type === 'fault' && action.id === what) ?? [];
  const subject = step
    ? `the fault of step ${number}`
    : `all ${what === 'all' ? '' : `${what} `}faults`;
  const ends = [
    links?.from && ` from ${nameTarget(links.from, names)}`,
    links?.to && ` to ${nameTarget(links.to, names)}`,
  ];
  return `ended ${subject}${links ? ` on the links${ends.filter(Boolean).join('')}` : ''}`;
}

/** What clients did from this step on, in one or more sentences without the last period. */
export function describeClients(
  { avoid, only, rate, writers, readers, scouts, patient, deletes, rewind, fill }: ClientsAction,
  names: NodeNames,
): string {
  if (rate === 0) return 'sent no requests from then on';
  const share = (percent: number) => (percent === 100 ? 'all' : `${percent}% of the`);
  const except = avoid ? ` except ${nameTarget(avoid, names)}` : '';
  const parts = [
    `sent requests to ${nameTarget(only ?? 'all', names)}${except} from then on`,
    rate !== undefined && `The rate was ${rate} per second`,
    writers && `Meanwhile, ${share(writers)} clients only wrote`,
    readers && `Meanwhile, ${share(readers)} clients only read`,
    fill && 'The writes were small, and only filled the log',
    patient && `The timeout was longer for ${share(patient)} clients`,
    deletes !== undefined && `About ${deletes}% of the changes were deletes`,
    rewind && `One watch resumed up to ${plural(rewind, 'event')} back`,
    scouts && `Up to ${plural(scouts, 'client')} asked only the old and the new leader`,
  ];
  return parts.filter(Boolean).join('. ');
}

function nameTarget(target: LinkEnd, names: NodeNames): string {
  if (typeof target === 'string') return TARGETS[target];
  return endpointNames('node' in target ? [target.node] : target.nodes, names);
}

function formatMs(ms: number): string {
  return ms < 1000 ? `${ms} ms` : `${ms / 1000} s`;
}
