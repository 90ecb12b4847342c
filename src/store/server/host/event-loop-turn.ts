/** What happens at the end of a turn, in this order. */
export interface TurnActions {
  /** Runs the effects of everything that arrived. This creates frames for peers and clients. */
  readonly flush: () => void;
  /** Passes the trace to the kernel before anyone can see the events in it. */
  readonly beforeSend: () => void;
}

/**
 * One turn of the event loop. Everything that arrived, on any connection, is handled first. Then a
 * single flush sends one request to each peer and writes to the disk once.
 *
 * Frames for peers are sent before replies to clients, so that followers already work while the
 * replies are written, which takes a system call per client.
 */
export class Turn {
  readonly #actions: TurnActions;
  #isEndScheduled = false;
  #needsFlush = false;
  #toPeers: (() => void)[] = [];
  #toClients: (() => void)[] = [];

  constructor(actions: TurnActions) {
    this.#actions = actions;
  }

  /** Something arrived, so there must be a flush at the end of this turn. */
  readonly flushLater = (): void => {
    this.#needsFlush = true;
    this.#scheduleEnd();
  };

  /** Sends at the end of this turn, before replies to clients. */
  readonly sendToPeerLater = (send: () => void): void => {
    this.#toPeers.push(send);
    this.#scheduleEnd();
  };

  readonly sendToClientLater = (send: () => void): void => {
    this.#toClients.push(send);
    this.#scheduleEnd();
  };

  #scheduleEnd(): void {
    if (this.#isEndScheduled) return;
    this.#isEndScheduled = true;
    setImmediate(() => {
      if (this.#needsFlush) this.#actions.flush();
      this.#needsFlush = false;
      // Anything from here on belongs to the next turn.
      this.#isEndScheduled = false;
      const sends = [...this.#toPeers, ...this.#toClients];
      this.#toPeers = [];
      this.#toClients = [];
      this.#actions.beforeSend();
      for (const send of sends) send();
    });
  }
}
