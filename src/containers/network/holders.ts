import { HarnessError } from '../../base/errors.ts';
import type { NodeId } from '../../contract/system.ts';
import { networkContainer } from '../engine/names.ts';
import type { ClusterLayout } from '../layout.ts';
import { HolderShell } from './holder-shell.ts';
import { LIST_TRAFFIC, type NetworkNode, parseTraffic, type Traffic } from './rules.ts';

/** The containers that hold the nodes' networks. They keep running when nodes die. */
export class Holders {
  readonly nodes: readonly NetworkNode[];
  readonly #shells: ReadonlyMap<NodeId, HolderShell>;

  constructor(layout: ClusterLayout, nodes: readonly NetworkNode[]) {
    this.nodes = nodes;
    this.#shells = new Map(
      nodes.map(({ node }) => [node, new HolderShell(networkContainer(layout, node))]),
    );
  }

  find(node: NodeId): NetworkNode {
    const found = this.nodes.find((each) => each.node === node);
    if (found === undefined) throw new HarnessError(`there is no node ${node}`);
    return found;
  }

  /**
   * Adds or changes rules of a node, in one atomic step.
   *
   * @throws HarnessError if the kernel refuses them
   */
  async setRules(node: NodeId, rules: string): Promise<void> {
    await this.run(node, `nft --file - <<'END'\n${rules}\nEND`);
  }

  async traffic(node: NodeId): Promise<Traffic> {
    return parseTraffic(await this.run(node, LIST_TRAFFIC));
  }

  /** Includes the ports of other services that share the node's network. */
  async listening(node: NodeId): Promise<ListeningPorts> {
    return parseListening(await this.run(node, LIST_LISTENING));
  }

  /**
   * Runs shell commands in the holder of a node.
   *
   * @returns what they printed
   * @throws HarnessError if one fails
   */
  async run(node: NodeId, commands: string): Promise<string> {
    const shell = this.#shells.get(node);
    if (shell === undefined) throw new HarnessError(`there is no node ${node}`);
    return await shell.run(commands);
  }

  close(): void {
    for (const shell of this.#shells.values()) shell.close();
  }
}

/**
 * Prints the address of every listening TCP socket. Linux lists these first. This uses only shell
 * builtins, because starting a program several times a second would cost more than everything else.
 */
const LIST_LISTENING = `for file in /proc/net/tcp /proc/net/tcp6; do
  [ -e $file ] && while read -r _ address _ state _; do
    case $state in 0A) echo $address ;; st) ;; *) break ;; esac
  done < $file
done; true`;

/** The ports on which a node listens. */
export interface ListeningPorts {
  /** Others can reach these. */
  readonly open: ReadonlySet<number>;
  /** Only the node itself can reach these. */
  readonly local: ReadonlySet<number>;
}

/** 127.x.x.x, its IPv6 form, or ::1. Linux prints each group of four bytes in reverse. */
const LOOPBACK = /^(?:0{16}FFFF0000)?.{6}7F$|^0{24}01000000$/;

/** Reads what `LIST_LISTENING` printed. */
export function parseListening(output: string): ListeningPorts {
  const open = new Set<number>();
  const local = new Set<number>();
  for (const line of output.split('\n')) {
    const [address = '', port = ''] = line.trim().split(':');
    if (port === '') continue;
    (LOOPBACK.test(address) ? local : open).add(Number.parseInt(port, 16));
  }
  for (const port of open) local.delete(port);
  return { open, local };
}
