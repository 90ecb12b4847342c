import { HarnessError } from '../../../base/errors.ts';
import type { NodeId } from '../../../contract/system.ts';
import { LIST_SOCKETS, type ListeningPorts, parseSockets } from '../../remote/listening-ports.ts';
import { RemoteShell } from '../../remote/shell.ts';
import { LIST_TRAFFIC, parseTraffic, type Traffic } from '../../remote/traffic.ts';
import { docker } from '../engine/docker-cli.ts';
import { networkContainer } from '../engine/names.ts';
import type { ClusterLayout } from '../layout.ts';
import { type NetworkNode, TRY_REWRITING } from './rules.ts';

/** The containers that hold the nodes' networks. They keep running when nodes die. */
export class Holders {
  readonly nodes: readonly NetworkNode[];
  readonly sidecar: Pick<RemoteShell, 'run' | 'close'>;
  readonly #layout: ClusterLayout;
  /** By container. */
  readonly #shells: ReadonlyMap<string, RemoteShell>;
  #canRewrite: Promise<boolean> | undefined;

  /** @param sidecar is closed with the other shells */
  constructor(layout: ClusterLayout, nodes: readonly NetworkNode[], sidecar: RemoteShell) {
    this.sidecar = sidecar;
    this.nodes = nodes;
    this.#layout = layout;
    const containers = nodes.map(({ node }) => networkContainer(layout, node));
    this.#shells = new Map(containers.map((container) => [container, openShell(container)]));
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

  /** Whether rules may rewrite packets. */
  canRewrite(): Promise<boolean> {
    this.#canRewrite ??= this.setRules(1, TRY_REWRITING).then(
      () => true,
      () => false,
    );
    return this.#canRewrite;
  }

  async traffic(node: NodeId): Promise<Traffic> {
    return parseTraffic(await this.run(node, LIST_TRAFFIC));
  }

  /** Includes the ports of other services that share the node's network. */
  async listening(node: NodeId): Promise<ListeningPorts> {
    return parseSockets(await this.run(node, LIST_SOCKETS));
  }

  /**
   * Runs shell commands in the holder of a node.
   *
   * @returns what they printed
   * @throws HarnessError if one fails
   */
  run(node: NodeId, commands: string): Promise<string> {
    return this.runIn(networkContainer(this.#layout, node), commands);
  }

  /** Like `run`, in the holder of any service. Only those of nodes keep a shell open. */
  runIn(container: string, commands: string): Promise<string> {
    return this.#shells.get(container)?.run(commands) ?? runIn(container, commands);
  }

  close(): void {
    this.sidecar.close();
    for (const shell of this.#shells.values()) shell.close();
  }
}

/**
 * Runs shell commands in a container.
 *
 * @throws HarnessError if they fail
 */
export function runIn(container: string, commands: string): Promise<string> {
  return docker(['exec', '--interactive', container, 'sh'], {
    input: Buffer.from(`${commands}\n`),
  });
}

export function openShell(container: string): RemoteShell {
  return new RemoteShell(container, ['docker', 'exec', '--interactive', container, 'sh']);
}
