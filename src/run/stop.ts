import type { StopSignal } from '../nemesis/wait.ts';

/** A signal to end something early. */
export class Stop implements StopSignal {
  #isSet = false;
  readonly #parent: StopSignal | null;

  /** @param parent also sets this signal when it is set */
  constructor(parent: StopSignal | null = null) {
    this.#parent = parent;
  }

  get stopped(): boolean {
    return this.#isSet || (this.#parent?.stopped ?? false);
  }

  set(): void {
    this.#isSet = true;
  }
}
