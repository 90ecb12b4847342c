import { Random } from '../../base/random.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { Cluster, Files, NodeId } from '../../contract/system.ts';
import { chooseDamage, type DamageWay, type FileDamage } from '../faults/disks/damage-files.ts';
import type { ClientControl } from '../scenario/clients.ts';
import type { StopSignal } from '../wait.ts';

/** What damage needs to know about its run. */
export interface DamageContext extends Pick<ClientControl, 'measureService'> {
  readonly seed: number;
  readonly electionTimeoutMs: number;
  /** As in `DamageChoice`. */
  readonly values: readonly string[];
  readonly stop: StopSignal;
}

/** How a node's files are to be damaged. */
interface DamageOrder {
  readonly how?: DamageWay | undefined;
  readonly file?: string | undefined;
  readonly force?: boolean | undefined;
}

/**
 * A single write is not enough: it might change nothing, so that the store answers without its log.
 */
const ENOUGH_WRITES = 3;
const PATIENCE = { minMs: 10_000, elections: 10 };
const POLL_MS = 50;

/** Damages the files of one node, the victim of the run. */
export class Damages {
  readonly #cluster: Cluster;
  readonly #context: DamageContext;
  readonly #random: Random;
  #victim: NodeId | null = null;

  constructor(cluster: Cluster, context: DamageContext) {
    this.#cluster = cluster;
    this.#context = context;
    this.#random = new Random(context.seed).fork('damage');
  }

  /**
   * Raft loses data if a node that has forgotten entries forms a majority with nodes that never had
   * them. So the other nodes must first accept writes without the victim, which proves that a
   * majority has everything that the victim had.
   *
   * @param crash must keep the node down until this is done
   * @returns the reason as a phrase, if nothing was damaged
   */
  async apply(
    node: NodeId,
    { how = 'flip', file, force = false }: DamageOrder,
    crash: () => Promise<void>,
  ): Promise<FileDamage | string> {
    const { values } = this.#context;
    const disk = this.#cluster.getDisk?.(node);
    let older: Files = new Map();
    if (how === 'older' && disk !== undefined) {
      older = await disk.readFiles();
      await this.#waitForWrites();
    }
    await crash();
    if (!force && !(await this.#waitForWrites())) return 'the others took no writes without it';
    if (disk === undefined) return 'it has no disk';
    const damage = chooseDamage(await disk.readFiles(), { how, file, values, older }, this.#random);
    if (typeof damage === 'string') return damage;
    this.#victim ??= node;
    if (node !== this.#victim) return 'this run already had its victim';
    await (damage.file === null
      ? disk.wipe()
      : disk.writeFile(damage.file.path, damage.file.bytes));
    return damage;
  }

  async #waitForWrites(): Promise<boolean> {
    const { measureService, electionTimeoutMs, stop } = this.#context;
    const { clock, speed = 1 } = this.#cluster;
    const sinceNs = clock.nowNs();
    const patienceMs = Math.max(PATIENCE.minMs, PATIENCE.elections * electionTimeoutMs * speed);
    while (!stop.stopped && clock.nowNs() - sinceNs < patienceMs * NS_PER_MS) {
      await clock.sleep(POLL_MS);
      if (measureService(sinceNs).written >= ENOUGH_WRITES) return true;
    }
    return false;
  }
}
