import { hashOf } from '../../../base/random.ts';
import type { NodeId } from '../../../contract/system.ts';
import { TABLE } from '../../remote/traffic.ts';
import type { Route } from '../layout.ts';

/**
 * The nftables rules in a node's network. They send its connections to other nodes through
 * Toxiproxy, and count packets. Only packets with the PSH flag are counted: the last of each
 * message has it, and bare acknowledgements do not. All that is not TCP counts as requests: if two
 * nodes send each other datagrams from the port on which they listen, requests cannot be
 * distinguished from replies.
 */

/** A node, and its address in the run's network. */
export interface NetworkNode {
  readonly node: NodeId;
  readonly address: string;
}

/**
 * The rules that a node has before it starts. They refuse connections to peers until `redirectRule`
 * adds a route.
 */
export function initialRules(peers: readonly NetworkNode[], fromHarness: readonly Route[]): string {
  return `
table ${TABLE} {
  set delayed { type inet_service . inet_service; flags timeout; }
  chain delays { type filter hook prerouting priority -300; }
  chain cut_connects { type filter hook output priority -1; }
  chain cut_closes { type filter hook prerouting priority -300; }
  chain cut_others { type filter hook input priority -1; }
  chain to_peers { type nat hook output priority -100; }
  chain from_toxiproxy { type nat hook prerouting priority -100; }
  chain as_peers { type nat hook input priority 100; }
  chain sent { type filter hook output priority 0; }
  chain received { type filter hook input priority 0; }
}
${peers.map(peerRules).join('')}
${fromHarness.map(harnessRules).join('')}
table ${TABLE} {
  chain delays {
    tcp flags & psh == psh tcp dport . (tcp sport & ${GROUPS}) @delayed drop
    tcp flags & psh == psh tcp sport . (tcp dport & ${GROUPS}) @delayed drop
  }
  chain sent {
    # The network has only IPv4, and IPv6 connections would bypass the rules.
    meta nfproto ipv6 oifname != "lo" reject
  }
}`;
}

/**
 * The rules for one peer. `opened` matches connections that this node opened to the peer,
 * `accepted` those that the peer opened to this node. If a connection still goes directly to the
 * peer after all redirects, it is a stray and refused.
 */
function peerRules({ node, address }: NetworkNode): string {
  const opened = `ct original ip daddr ${address}`;
  const accepted = `ct reply ip daddr ${address}`;
  const count = (match: string, counter: string): string =>
    `${match} tcp flags & psh == psh counter name ${counter}_${node}`;
  return `
table ${TABLE} {
  counter requests_offered_${node} {}
  counter requests_received_${node} {}
  counter replies_offered_${node} {}
  counter replies_received_${node} {}
  counter strays_${node} {}
  chain sent {
    ${count(`ct direction original ${opened}`, 'requests_offered')}
    ${count(`ct direction reply ${accepted}`, 'replies_offered')}
    meta l4proto != tcp ip daddr ${address} counter name requests_offered_${node}
    meta l4proto tcp ip daddr ${address} ct direction original counter name strays_${node} reject with tcp reset
  }
  chain received {
    ${count(`ct direction original ${accepted}`, 'requests_received')}
    ${count(`ct direction reply ${opened}`, 'replies_received')}
    meta l4proto != tcp ip saddr ${address} counter name requests_received_${node}
  }
}`;
}

function harnessRules({ from, port, proxyPort }: Route): string {
  return `
table ${TABLE} {
  counter client_${from} {}
  chain from_toxiproxy { tcp dport ${proxyPort} redirect to :${port}; }
  chain received {
    meta l4proto tcp ct direction original ct original proto-dst ${proxyPort} tcp flags & psh == psh counter name client_${from}
  }
}`;
}

/**
 * The bits of a connection's port that name its group. Linux gives consecutive connections every
 * second port, so they are in different groups.
 */
const GROUPS = 0b11110;

export const NO_DELAYS: string = `flush set ${TABLE} delayed`;

/**
 * Drops the data that arrives on the connections of these routes, for a time that differs between
 * groups of them. The sender's kernel then sends it again and again, as after a real partition. So
 * nothing is lost.
 *
 * @param ports the ports of Toxiproxy, which are different for each route
 */
export function delayRules(ports: readonly number[], jitterMs: number, seed: number): string {
  const groups = Array.from({ length: GROUPS / 2 + 1 }, (_, i) => 2 * i);
  const elements = ports.flatMap((port) =>
    groups.map((group) => {
      const delayMs = 1 + (hashOf(hashOf(seed, port), group) % jitterMs);
      return `${port} . ${group} timeout ${delayMs}ms`;
    }),
  );
  return `add element ${TABLE} delayed { ${elements.join(', ')} }`;
}

/** For the node that opens the connections of a route. */
export function redirectRule(
  { port, proxyPort }: Route,
  to: NetworkNode,
  toxiproxy: string,
): string {
  return `add rule ${TABLE} to_peers ip daddr ${to.address} tcp dport ${port} dnat ip to ${toxiproxy}:${proxyPort}`;
}

/**
 * For the node that accepts the connections of a route. To it, they seem to come from the peer's
 * own address.
 */
export function acceptRules({ port, proxyPort }: Route, from: NetworkNode): readonly string[] {
  return [
    `add rule ${TABLE} from_toxiproxy tcp dport ${proxyPort} redirect to :${port}`,
    `add rule ${TABLE} as_peers meta l4proto tcp ct original proto-dst ${proxyPort} snat ip to ${from.address}`,
  ];
}

/** What is cut between a node and one of its peers. */
export interface Cut {
  readonly peer: NetworkNode;
  /**
   * Whether the peer's requests do not arrive, and the ports of the routes on which it sends them.
   */
  readonly losesRequests: boolean;
  readonly requestPorts: readonly number[];
  /** The same for its replies. */
  readonly losesReplies: boolean;
  readonly replyPorts: readonly number[];
  /** Whether the node's own requests do not arrive. */
  readonly isUnheard: boolean;
}

/**
 * The rules of a node for its cut links. They replace the earlier ones. Toxiproxy drops the data of
 * cut links, but tells each side when the other one opens or closes a connection. These rules make
 * the link silent, and also drop what does not pass through Toxiproxy. Packets that only
 * acknowledge pass, because the other direction needs them.
 */
export function cutRules(cuts: readonly Cut[]): string {
  const rules = cuts.flatMap(({ peer, ...cut }) => [
    // This is done by the sender: if Toxiproxy got the packet, it would accept the connection.
    ...(cut.isUnheard || cut.losesReplies
      ? [
          `cut_connects ct original ip daddr ${peer.address} tcp flags & (syn | ack) == syn ` +
            `counter name requests_offered_${peer.node} drop`,
        ]
      : []),
    ...(cut.losesRequests
      ? [
          ...closes('dport', cut.requestPorts),
          `cut_others meta l4proto != tcp ip saddr ${peer.address} drop`,
        ]
      : []),
    ...(cut.losesReplies ? closes('sport', cut.replyPorts) : []),
  ]);
  return [
    ...['cut_connects', 'cut_closes', 'cut_others'].map((chain) => `flush chain ${TABLE} ${chain}`),
    ...rules.map((rule) => `add rule ${TABLE} ${rule}`),
  ].join('\n');
}

/**
 * Drops them before the kernel's table of connections sees them. Otherwise it would forget the
 * connection, and its next packet would be refused.
 */
function closes(field: 'sport' | 'dport', ports: readonly number[]): readonly string[] {
  return ports.map((port) => `cut_closes tcp ${field} ${port} tcp flags & (fin | rst) != 0 drop`);
}
