import { HarnessError } from '../../../base/errors.ts';
import type { NodeId } from '../../../contract/system.ts';
import {
  LIST_LISTENING,
  type ListeningPorts,
  parseListening,
} from '../../remote/listening-ports.ts';
import { RemoteShell } from '../../remote/shell.ts';
import { LIST_TRAFFIC, parseTraffic, type Traffic } from '../../remote/traffic.ts';
import { networkContainer } from '../engine/names.ts';
import type { ClusterLayout } from '../layout.ts';
import type { NetworkNode } from './rules.ts';

/** The containers that hold the nodes' networks. They keep running when nodes die. */
export class Holders {
  readonly nodes: readonly NetworkNode[];
  readonly #shells: ReadonlyMap<NodeId, RemoteShell>;
  readonly #toxiproxyShell: RemoteShell;

  /** @param toxiproxyShell runs in Toxiproxy's network, and is closed with the others */
  constructor(layout: ClusterLayout, nodes: readonly NetworkNode[], toxiproxyShell: RemoteShell) {
    this.#toxiproxyShell = toxiproxyShell;
    this.nodes = nodes;
    this.#shells = new Map(
      nodes.map(({ node }) => [node, openShell(networkContainer(layout, node))]),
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
    this.#toxiproxyShell.close();
    for (const shell of this.#shells.values()) shell.close();
  }
}

export function openShell(container: string): RemoteShell {
  return new RemoteShell(container, ['docker', 'exec', '--interactive', container, 'sh']);
}
