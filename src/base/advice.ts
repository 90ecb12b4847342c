/** What a violation points at. */
export interface Advice {
  /** The rule that keeps it from happening, in a sentence, with where it comes from. */
  readonly rule: string;
  /** Questions about the code, or about other evidence. */
  readonly look: string;
  /** How often the same kind of event went wrong in this run, and what set those apart from the others. */
  readonly contrast?: string;
}
