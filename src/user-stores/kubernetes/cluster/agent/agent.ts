import { setTimeout as sleep } from 'node:timers/promises';
import { HarnessError, messageOf, UsageError } from '../../../../base/errors.ts';
import {
  type ListeningPorts,
  parseListening,
} from '../../../../runtimes/remote/listening-ports.ts';
import { RemoteShell } from '../../../../runtimes/remote/shell.ts';
import { LIST_TRAFFIC, parseTraffic, type Traffic } from '../../../../runtimes/remote/traffic.ts';
import type { Kubectl } from '../api/kubectl.ts';
import type { Pod } from '../api/resources.ts';
import { startAgent } from './agent-container.ts';
import { makeRules, type Peer } from './rules.ts';
import { LEASE_S, makeRelease, makeRenewal, TAKEN } from './scripts.ts';

const RENEWAL_MS = 1000;
/** Longer than the lease of a run that was killed. */
const PROBLEM_MS = (LEASE_S + 5) * 1000;

/** What must be in force in a pod. */
export interface PodFaults {
  readonly peers: readonly Peer[];
  /** The id of the container to freeze; empty if none. */
  readonly frozen: string;
}

/** What an agent needs to inject faults into its pod. */
export interface AgentOptions {
  readonly kubectl: Kubectl;
  readonly image: string;
  /** Identifies the run. Only letters, digits and dashes. */
  readonly owner: string;
  getPod(): Pod;
  getFaults(): PodFaults;
  fail(error: Error): void;
}

/** What an agent saw when it last renewed the lease. */
export interface AgentReport {
  readonly ports: ListeningPorts;
  /** Whether Linux says that the store's processes are stopped. */
  readonly isFrozen: boolean;
}

/** Keeps the faults of one pod in force, for as long as that pod and this process exist. */
export class Agent {
  readonly #options: AgentOptions;
  readonly #abort = new AbortController();
  #shell: RemoteShell | null = null;
  #report: AgentReport | null = null;
  #turn: Promise<void> = Promise.resolve();
  /** When the faults in force end by themselves; null if there are none. */
  #expiryMs: number | null = null;
  #problemSinceMs: number | null = null;

  constructor(options: AgentOptions) {
    this.#options = options;
    void this.#run();
  }

  /** Null until the pod's faults are in force for the first time. */
  get report(): AgentReport | null {
    return this.#report;
  }

  /** Puts the current faults in force. An agent that is still starting does so when it is ready. */
  renew(): Promise<void> {
    this.#turn = this.#turn.then(() => this.#renew()).catch((error) => this.#noteProblem(error));
    return this.#turn;
  }

  /** Null if the agent cannot be asked now. */
  async countTraffic(): Promise<Traffic | null> {
    return (await this.#shell?.run(LIST_TRAFFIC).then(parseTraffic, () => null)) ?? null;
  }

  /** Ends all faults now. If that fails, they end with the lease. */
  async release(): Promise<void> {
    this.#abort.abort();
    await this.#shell?.run(makeRelease(this.#options.owner)).catch(() => {});
    this.close();
  }

  close(): void {
    this.#abort.abort();
    this.#shell?.close();
    this.#shell = null;
  }

  async #run(): Promise<void> {
    const { signal } = this.#abort;
    while (!signal.aborted) {
      if (this.#shell === null) await this.#connect().catch((error) => this.#noteProblem(error));
      await this.renew();
      await sleep(RENEWAL_MS, null, { signal }).catch(() => {});
    }
  }

  async #connect(): Promise<void> {
    const { kubectl, image, getPod } = this.#options;
    const { signal } = this.#abort;
    const container = await startAgent(kubectl, getPod, image, signal);
    signal.throwIfAborted();
    const { name } = getPod().metadata;
    const command = kubectl.command('exec', '--stdin', name, '--container', container, '--', 'sh');
    this.#shell = new RemoteShell(`${container} in ${name}`, command);
  }

  async #renew(): Promise<void> {
    const { owner, getFaults, getPod, fail } = this.#options;
    if (this.#abort.signal.aborted) return;
    if (performance.now() > (this.#expiryMs ?? Number.POSITIVE_INFINITY) && !this.#isEnding()) {
      const what = `the faults in ${getPod().metadata.name} ended by themselves`;
      fail(new HarnessError(`${what}, because splitbrain could not renew them for ${LEASE_S} s`));
    }
    if (this.#shell === null) return;
    const { peers, frozen } = getFaults();
    const listening = [...(this.#report?.ports.open ?? [])];
    const sentMs = performance.now();
    const rules = makeRules(peers, listening, LEASE_S);
    const output = await this.#shell.run(makeRenewal(owner, rules, frozen));
    const [processes = '', ports = ''] = output.split('\nports\n');
    this.#report = { ports: parseListening(ports), isFrozen: /^State:\s+T/m.test(processes) };
    const isCut = peers.some(({ lostTo, lostFrom }) => lostTo.length + lostFrom.length > 0);
    this.#expiryMs = isCut || frozen !== '' ? sentMs + LEASE_S * 1000 : null;
    this.#problemSinceMs = null;
    if ([...this.#report.ports.open].some((port) => !listening.includes(port))) await this.#renew();
  }

  /** The next renewal connects again. A pod that is being deleted takes its agent with it. */
  #noteProblem(error: unknown): void {
    if (this.#abort.signal.aborted) return;
    this.#shell?.close();
    this.#shell = null;
    if (this.#isEnding()) return;
    const { getPod, fail } = this.#options;
    const { name } = getPod().metadata;
    this.#problemSinceMs ??= performance.now();
    if (error instanceof UsageError) fail(error);
    else if (performance.now() - this.#problemSinceMs < PROBLEM_MS) return;
    else if (!messageOf(error).includes(TAKEN)) fail(new HarnessError(messageOf(error)));
    else fail(new UsageError(`another run injects faults into ${name}. Wait until it has ended.`));
  }

  #isEnding(): boolean {
    return this.#options.getPod().metadata.deletionTimestamp !== undefined;
  }
}
