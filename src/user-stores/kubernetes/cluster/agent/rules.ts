import type { NodeId } from '../../../../contract/system.ts';
import { TABLE } from '../../../../runtimes/remote/traffic.ts';

/** Another node, as one pod sees it. */
export interface Peer {
  readonly node: NodeId;
  /** Empty while it has no pod. */
  readonly addresses: readonly string[];
  /** What is lost on the way to it, and on the way from it. */
  readonly lostTo: readonly LinkPart[];
  readonly lostFrom: readonly LinkPart[];
}

export type LinkPart = 'requests' | 'replies';

/**
 * Every message ends with a PSH. Bare acknowledgements pass, because the other direction needs
 * them.
 */
const HAS_CONTENT = 'tcp flags & (psh | syn | fin | rst) != 0';
const IS_MESSAGE = 'tcp flags & psh == psh';
const IS_ATTEMPT = 'tcp flags & (psh | syn) != 0';

/**
 * All nftables rules of a pod. They replace the earlier ones in one step, and keep the counters.
 *
 * The rules apply only while the set `lease` has elements, and Linux removes these after `leaseS`.
 * Both ends of a link drop its packets, so that a cut also holds for a new pod that has no rules
 * yet, and for connections through a Service.
 *
 * @param listening the pod's own ports. What arrives there is a request, and what leaves them a
 *   reply. Connection tracking could not tell, because the connections are older than the rules
 */
export function makeRules(
  peers: readonly Peer[],
  listening: readonly number[],
  leaseS: number,
): string {
  const counters = peers.flatMap(({ node }) =>
    ['requests', 'replies'].flatMap((part) =>
      ['offered', 'received'].map((event) => `counter ${part}_${event}_${node} {}`),
    ),
  );
  const chain = (name: string, list: (peer: Peer, address: string) => readonly string[]) =>
    [
      `flush chain ${TABLE} ${name}`,
      `add rule ${TABLE} ${name} meta nfproto != @lease accept`,
      ...peers
        .flatMap((peer) => peer.addresses.flatMap((address) => list(peer, address)))
        .map((rule) => `add rule ${TABLE} ${name} ${rule}`),
    ].join('\n');
  return `table ${TABLE} {
  set lease { type nf_proto; flags timeout; }
  set listening { type inet_service; }
  ${counters.join('\n  ')}
  chain sent { type filter hook output priority 0; }
  chain received { type filter hook input priority 0; }
}
flush set ${TABLE} lease
add element ${TABLE} lease { ipv4 timeout ${leaseS}s, ipv6 timeout ${leaseS}s }
flush set ${TABLE} listening
${listening.length === 0 ? '' : `add element ${TABLE} listening { ${listening.join(', ')} }`}
${chain('sent', listSendingRules)}
${chain('received', listReceivingRules)}`;
}

/**
 * Only the receiver drops what is not TCP: the sender would get an error, as on no real network.
 */
function listSendingRules({ node, lostTo }: Peer, address: string): readonly string[] {
  const to = `${getFamily(address)} daddr ${address}`;
  const ports = { requests: 'tcp sport != @listening', replies: 'tcp sport @listening' };
  return [
    `${to} ${ports.requests} ${IS_ATTEMPT} counter name requests_offered_${node}`,
    `${to} ${ports.replies} ${IS_MESSAGE} counter name replies_offered_${node}`,
    `${to} meta l4proto { udp, sctp } counter name requests_offered_${node}`,
    ...lostTo.map((part) => `${to} ${ports[part]} ${HAS_CONTENT} drop`),
  ];
}

function listReceivingRules({ node, lostFrom }: Peer, address: string): readonly string[] {
  const from = `${getFamily(address)} saddr ${address}`;
  const ports = { requests: 'tcp dport @listening', replies: 'tcp dport != @listening' };
  return [
    ...lostFrom.map((part) => `${from} ${ports[part]} ${HAS_CONTENT} drop`),
    ...(lostFrom.includes('requests') ? [`${from} meta l4proto { udp, sctp } drop`] : []),
    `${from} ${ports.requests} ${IS_MESSAGE} counter name requests_received_${node}`,
    `${from} ${ports.replies} ${IS_MESSAGE} counter name replies_received_${node}`,
    `${from} meta l4proto { udp, sctp } counter name requests_received_${node}`,
  ];
}

function getFamily(address: string): string {
  return address.includes(':') ? 'ip6' : 'ip';
}
