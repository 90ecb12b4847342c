import type { TrafficCounters } from '../../contract/system.ts';

/** The nftables table that has all rules and counters of a node. */
export const TABLE = 'inet splitbrain';

/** The counters of a node's rules, since they were created. */
export interface Traffic {
  /** By the number of the other node. */
  readonly links: Readonly<Record<string, TrafficCounters>>;
  /** Requests received, by client host. */
  readonly clients: Readonly<Record<string, number>>;
}

export const LIST_TRAFFIC: string = `nft --json list counters table ${TABLE}`;

/** The JSON in which `nft` lists its counters. */
interface Listed {
  readonly nftables: readonly {
    readonly counter?: { readonly name: string; readonly packets: number };
  }[];
}

/** Reads what `LIST_TRAFFIC` printed. */
export function parseTraffic(output: string): Traffic {
  const { nftables } = JSON.parse(output) as Listed;
  const packets = new Map(nftables.map(({ counter }) => [counter?.name, counter?.packets ?? 0]));
  const names = [...packets.keys()].filter((name) => name !== undefined);
  const endings = (prefix: string): readonly string[] =>
    names.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
  const count = (name: string): number => packets.get(name) ?? 0;
  return {
    links: Object.fromEntries(
      endings('requests_offered_').map((peer) => [
        peer,
        {
          requestsOffered: count(`requests_offered_${peer}`),
          requestsReceived: count(`requests_received_${peer}`),
          repliesOffered: count(`replies_offered_${peer}`),
          repliesReceived: count(`replies_received_${peer}`),
          ...(packets.has(`dropped_${peer}`) && { packetsDropped: count(`dropped_${peer}`) }),
        },
      ]),
    ),
    clients: Object.fromEntries(endings('client_').map((host) => [host, count(`client_${host}`)])),
  };
}
