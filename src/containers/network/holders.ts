import { HarnessError } from '../../base/errors.ts';
import type { NodeId } from '../../contract/system.ts';
import { networkContainer } from '../docker/layout.ts';
import type { ClusterLayout } from '../layout.ts';
import { HolderShell } from './holder-shell.ts';
import { LIST_LISTENING, type ListeningPorts, parseListening } from './listening-ports.ts';
import type { Place } from './rules.ts';
import { LIST_TRAFFIC, parseTraffic, type Traffic } from './traffic.ts';

/** The containers that hold the nodes' networks. They keep running when nodes die. */
export class Holders {
  readonly places: readonly Place[];
  readonly #shells: ReadonlyMap<NodeId, HolderShell>;

  constructor(layout: ClusterLayout, places: readonly Place[]) {
    this.places = places;
    this.#shells = new Map(
      places.map(({ node }) => [node, new HolderShell(networkContainer(layout, node))]),
    );
  }

  place(node: NodeId): Place {
    const place = this.places.find((each) => each.node === node);
    if (place === undefined) throw new HarnessError(`there is no node ${node}`);
    return place;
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
