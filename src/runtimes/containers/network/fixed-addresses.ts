import type { FixedSubnet, ServiceHost } from '../project/hosts.ts';

/**
 * Fixed addresses exist only inside the containers of a run. On the bridge, packets have the
 * addresses that Docker chose, and each holder translates them. So the user's subnet stays free for
 * their own copy, and this machine gets no route to it.
 */

/** A host, with the address that Docker has given its holder. */
export interface AttachedHost extends ServiceHost {
  /** The name of the run's network. */
  readonly network: string;
  readonly address: string;
}

/** The run's network, as Docker has made it. */
export interface Bridge {
  /** Such as `172.18.0.0/16`. */
  readonly range: string;
  /** The address of this machine. */
  readonly gateway: string;
  readonly toxiproxy: string;
  readonly hosts: readonly AttachedHost[];
}

/** The commands with which a holder takes its fixed address, and sees those of the others. */
export function takeFixedAddress(own: AttachedHost, bridge: Bridge, subnet: FixedSubnet): string {
  const { range, gateway, toxiproxy, hosts } = bridge;
  const others = hosts.filter((host) => host !== own);
  const toBridge = others.map(({ fixedAddress, address }) => `${fixedAddress} : ${address}`);
  if (subnet.isBridge) toBridge.push(`${subnet.gateway} : ${gateway}`);
  const fromBridge = others.map(({ fixedAddress, address }) => `${address} : ${fixedAddress}`);
  const names = hosts.map(({ fixedAddress, names }) => `${fixedAddress} ${names.join(' ')}`);
  // These chains come after those that lead connections through Toxiproxy. Under Compose, clients
  // arrive through a published port, and so seem to come from the gateway.
  return `ip -4 address flush dev eth0 &&
ip address add ${own.fixedAddress}/${subnet.prefixLength} dev eth0 noprefixroute &&
ip route add local ${own.address} dev lo &&
ip route add ${range} dev eth0 &&
ip route add default via ${gateway} dev eth0 &&
hosts=$(sed 's/^${own.address}\\s/${own.fixedAddress} /' /etc/hosts) &&
printf '%s\\n' "$hosts" ${names.map((line) => `'${line.replaceAll("'", '')}'`).join(' ')} >/etc/hosts &&
nft --file - <<'END'
table ip splitbrain_addresses {
  chain to_others { type nat hook output priority -99; dnat to ip daddr map { ${[...toBridge, `${own.address} : ${own.fixedAddress}`].join(', ')} }; }
  chain as_own { type nat hook postrouting priority 101; oifname != "lo" snat to ${own.address}; }
  chain to_own { type nat hook prerouting priority -99; ip daddr ${own.address} dnat to ${own.fixedAddress}; }
  chain as_others { type nat hook input priority 101; snat to ip saddr map { ${[...fromBridge, `${toxiproxy} : ${subnet.gateway}`].join(', ')} }; }
}
END`;
}
