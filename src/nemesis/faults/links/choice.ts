import type { z } from 'zod';
import { isNode, listLinkEnds, MAX_CLIENT_HOSTS } from '../../../base/network.ts';
import { clientHostOf, type Endpoint, type Link, type NodeId } from '../../../contract/system.ts';
import { aroundEach, oneWay } from '../../targets/links.ts';
import { type FaultScene, nodesPhrase, resolve, type Target } from '../../targets/target.ts';
import { type LinkEnd, linkEnd, target } from '../fields.ts';

/** All links between `target` and other nodes, or only what `from` sends to `to`. */
export interface LinkChoice {
  readonly target?: Target | undefined;
  /** Default: all other nodes. */
  readonly from?: LinkEnd | undefined;
  readonly to?: LinkEnd | undefined;
}

type OptionalEnd = z.ZodOptional<z.ZodType<LinkEnd>>;

export const linkEnds: { readonly from: OptionalEnd; readonly to: OptionalEnd } = {
  from: linkEnd.optional(),
  to: linkEnd.optional(),
};

export const linkChoice: typeof linkEnds & {
  readonly target: z.ZodOptional<z.ZodType<Target>>;
} = { target: target.optional(), ...linkEnds };

const CLIENTS: readonly Endpoint[] = Array.from({ length: MAX_CLIENT_HOSTS }, (_, i) =>
  clientHostOf(i),
);

/** The links that a fault has chosen, and how to name them. */
interface ChosenLinks {
  readonly links: readonly Link[];
  readonly nodes: readonly NodeId[];
  /** `from n3 (leader) to n1`. */
  readonly phrase: string;
}

/** Resolves the targets to links. */
export function chooseLinks({ target, from, to }: LinkChoice, scene: FaultScene): ChosenLinks {
  if (target !== undefined) {
    const nodes = resolve(target, scene);
    const phrase = `from and to ${nodesPhrase(nodes, target, scene)}`;
    return { links: aroundEach(nodes, listLinkEnds(scene)), nodes, phrase };
  }
  const senders = from && resolveEnd(from, scene);
  const receivers = to && resolveEnd(to, scene);
  const others = (ends: readonly Endpoint[] = []) =>
    listLinkEnds(scene).filter((node) => !ends.includes(node));
  const phrases = [
    ...(from && senders ? [`from ${endPhrase(senders, from, scene)}`] : []),
    ...(to && receivers ? [`to ${endPhrase(receivers, to, scene)}`] : []),
  ];
  return {
    links: oneWay(senders ?? others(receivers), receivers ?? others(senders)),
    nodes: [...new Set([...(senders ?? []), ...(receivers ?? [])])].filter(isNode),
    phrase: phrases.join(' '),
  };
}

function resolveEnd(end: LinkEnd, scene: FaultScene): readonly Endpoint[] {
  return end === 'clients' ? CLIENTS : resolve(end, scene);
}

function endPhrase(ends: readonly Endpoint[], end: LinkEnd, scene: FaultScene): string {
  return end === 'clients' ? 'clients' : nodesPhrase(ends.filter(isNode), end, scene);
}

/** Whether followers no longer hear from the leader while these links are cut. */
export function silencesLeader({ target, from, to }: LinkChoice): boolean {
  return target === 'leader' || (from === 'leader' && to === undefined);
}

/** Why this choice is invalid, and how to fix it. Null if it is valid. */
export function choiceProblem({ target, from, to }: LinkChoice): string | null {
  const isOneWay = from !== undefined || to !== undefined;
  if (target !== undefined) {
    return isOneWay ? "'target' means both directions. Remove it, or 'from' and 'to'." : null;
  }
  if (!isOneWay) return "it needs a target, or 'from' or 'to'. Write, for example: leader";
  if (from === 'clients' && to === 'clients') return 'clients have no links to clients';
  const isEmpty = (from === 'all' && to === undefined) || (to === 'all' && from === undefined);
  return isEmpty ? "'all' leaves no node on the other side. Name a node, or use 'target'." : null;
}
