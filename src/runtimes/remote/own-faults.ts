import { messageOf } from '../../base/errors.ts';
import type { Hindrances } from '../../base/exits/hindrances.ts';
import { maskKnownSecrets } from '../../base/secrets/known-secrets.ts';
import { within } from '../../base/within.ts';
import type { ClientFaults, FaultPlace } from '../../contract/client-factory.ts';
import type { OwnFaultResult, OwnFaults, UnfinishedFault } from '../../contract/own-faults.ts';
import type { NodeId } from '../../contract/system.ts';

const MAX_EVIDENCE_LENGTH = 200;

/** One fault on one node, until it is certainly over. */
interface Injection {
  readonly name: string;
  readonly node: NodeId;
  /** Settles with the client's `inject`, however late that is. */
  readonly injected: Promise<unknown>;
  /** Whether its time is over. */
  isDue: boolean;
  /** Why it is not over yet. */
  reason: string;
}

/** Runs the faults of a user's client on real nodes, and keeps track of those that did not end. */
export class RemoteOwnFaults implements OwnFaults {
  readonly #faults: ClientFaults;
  readonly #findPlace: (node: NodeId) => FaultPlace | null;
  readonly #hindrances: Hindrances | undefined;
  readonly #open = new Set<Injection>();
  readonly #unfinished = new Set<Injection>();

  /** @param findPlace null if the node does not listen. A paused one would act when it resumes */
  constructor(
    faults: ClientFaults,
    findPlace: (node: NodeId) => FaultPlace | null,
    hindrances?: Hindrances,
  ) {
    this.#hindrances = hindrances;
    this.#faults = faults;
    this.#findPlace = findPlace;
  }

  async inject(name: string, node: NodeId): Promise<OwnFaultResult> {
    const place = this.#findPlace(node);
    if (place === null) {
      return { hadEffect: false, evidence: 'the node was down or paused', isLasting: false };
    }
    const isLasting = this.#faults.isLasting(name);
    if (isLasting) this.#hindrances?.begin(node, `own ${name}`);
    const injecting = this.#faults.call('inject', name, place);
    const injected = injecting.catch(() => {});
    this.#open.add({ name, node, injected, isDue: false, reason: '' });
    let step = 'inject';
    try {
      const result = await this.#limit(injecting);
      step = 'effect';
      const effect = await this.#limit(this.#faults.call('effect', name, place, result));
      return { ...describeEffect(effect), isLasting };
    } catch (error) {
      return {
        hadEffect: null,
        evidence: `not proven: ${describeFailure(step, error)}`,
        isLasting,
      };
    }
  }

  async heal(name: string, node: NodeId): Promise<void> {
    const injection = [...this.#open].find(
      (each) => each.name === name && each.node === node && !each.isDue,
    );
    if (injection !== undefined) await this.#end(injection);
  }

  /** Call it when all nodes run again. What is not over after that may have harmed the store. */
  async healAll(): Promise<void> {
    await Promise.all([...this.#open].map((injection) => this.#end(injection)));
    for (const injection of this.#open) this.#unfinished.add(injection);
  }

  listUnfinished(): readonly UnfinishedFault[] {
    return [...this.#unfinished].map(({ name, node, reason }) => ({ name, node, reason }));
  }

  async #end(injection: Injection): Promise<void> {
    injection.isDue = true;
    let step = 'inject';
    try {
      // A fault that is healed while it is still being injected would stay.
      await this.#limit(injection.injected);
      step = 'heal';
      if (this.#faults.isLasting(injection.name)) {
        const place = this.#findPlace(injection.node);
        if (place === null) throw new Error('the node was down or paused');
        await this.#limit(this.#faults.call('heal', injection.name, place));
      }
      this.#open.delete(injection);
      this.#hindrances?.end(injection.node, `own ${injection.name}`);
    } catch (error) {
      injection.reason = describeFailure(step, error);
    }
  }

  #limit<T>(work: Promise<T>): Promise<T> {
    return within(work, this.#faults.timeoutMs, this.#faults.machine);
  }
}

function describeEffect(effect: unknown): Omit<OwnFaultResult, 'isLasting'> {
  if (effect === true) return { hadEffect: true, evidence: 'the client saw its effect' };
  if (!effect) return { hadEffect: false, evidence: 'the client saw no effect' };
  if (typeof effect === 'string') return { hadEffect: true, evidence: shorten(effect) };
  const evidence = 'not proven: effect must return true, false, or a phrase that says what it saw';
  return { hadEffect: null, evidence };
}

function describeFailure(step: string, error: unknown): string {
  return `${step} failed: ${shorten(messageOf(error))}`;
}

function shorten(text: string): string {
  return maskKnownSecrets(text).trim().replaceAll(/\s+/g, ' ').slice(0, MAX_EVIDENCE_LENGTH);
}
