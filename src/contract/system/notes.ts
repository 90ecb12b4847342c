/** Tells the user what a run risks, and what it cannot test. */
export interface WarnsUser {
  /**
   * What may be a mistake in its definition, in sentences. Runs, nights and `doctor` print them.
   * @internal
   */
  readonly warnings?: readonly string[] | undefined;
  /** Notes to print if the faults are random, as sentences without a full stop. */
  readonly remarks?: readonly string[];
  /**
   * What else a kind of fault or a `speed` may do, as a sentence without a full stop. A run with it
   * prints this.
   */
  readonly risks?: Readonly<Record<string, string>>;
  /** What no run of it can test, each with the reason as a phrase. A pass names these. @internal */
  readonly untested?: Readonly<Record<string, string>>;
}
