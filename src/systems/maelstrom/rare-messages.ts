/** Before so many messages, nobody knows what is rare. */
const MIN_MESSAGES = 200;
/** A type of message is rare if it is less than one in so many. */
const RARE = 50;
/** How often an ambush hits a node that sends one, in percent. */
const PERCENT = 30;

/** Finds out which messages nodes hardly ever send each other, such as those of an election. */
export class RareMessages {
  readonly #counts = new Map<string, number>();
  #total = 0;

  /** @returns how often an ambush hits the sender of this message, in percent */
  rarityOf(type: string): number {
    const count = (this.#counts.get(type) ?? 0) + 1;
    this.#counts.set(type, count);
    this.#total += 1;
    return this.#total >= MIN_MESSAGES && count * RARE < this.#total ? PERCENT : 0;
  }
}
