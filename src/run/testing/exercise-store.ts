import type { Json } from '../../../checker/history/event.ts';
import type { Completion, Invocation, Session } from '../../../workloads/index.ts';
import type { Clock, System } from '../../contract/system.ts';
import { plainStore } from './plain-store.ts';

/** Nodes show an element only so long after it was added. */
const DELAY_NS = 5e9;

/** Changes an answer, to plant an error. */
export type Flaw = (answer: Completion, operation: Invocation) => Completion;

/**
 * Nodes that solve the exercises of Maelstrom. The bundled store decides whether they answer, but
 * the data are kept here.
 *
 * @param isCounter whether reads return a sum instead of a list
 */
export function exerciseStore(isCounter: boolean, flaw: Flaw = (answer) => answer): System {
  const offer = { abilities: ['block', 'crash', 'pause'], evidence: [] } as const;
  const system = plainStore(offer, (cluster) => {
    const open = cluster.session.bind(cluster);
    const data = new Data(cluster.clock, isCounter);
    const session: typeof open = (i, options) => {
      const store = open(i, options);
      return { invoke: async (operation) => flaw(await data.solve(store, operation), operation) };
    };
    Object.assign(cluster, { session });
  });
  const workloads = ['g-set', 'broadcast', 'g-counter', 'pn-counter', 'unique-ids', 'echo'];
  return { ...system, workloads };
}

/** The data of a toy set or counter, with the time of each add. */
class Data {
  readonly #clock: Clock;
  readonly #isCounter: boolean;
  readonly #added: { readonly value: Json; readonly atNs: number }[] = [];

  constructor(clock: Clock, isCounter: boolean) {
    this.#clock = clock;
    this.#isCounter = isCounter;
  }

  async solve(store: Session, { f, value }: Invocation): Promise<Completion> {
    const isRead = f === 'read' || f === 'echo';
    const { type, error, node } = await store.invoke({
      f: isRead ? 'read' : 'write',
      key: 'x',
      value: isRead ? null : this.#added.length,
    });
    if (!isRead && type !== 'fail') this.#added.push({ value, atNs: this.#clock.nowNs() });
    const answer = { type, ...(error && { error }), ...(node && { node }) };
    if (type !== 'ok' || f !== 'read') {
      return { ...answer, value: f === 'generate' ? this.#added.length : value };
    }
    const shownNs = this.#clock.nowNs() - DELAY_NS;
    const shown = this.#added.filter(({ atNs }) => atNs < shownNs).map((one) => one.value);
    const sum = shown.reduce<number>((all, one) => all + Number(one), 0);
    return { ...answer, value: this.#isCounter ? sum : shown };
  }
}
