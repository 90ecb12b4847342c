import type { TraceLine } from '../events.ts';
import type { InvariantFindings } from '../finding.ts';
import type { TracedEntry } from '../replay/traced-log.ts';

/** The state that a node reported for a snapshot. */
interface SnapshotState {
  readonly index: number;
  readonly stateHash: string;
  readonly line: TraceLine;
}

/** The last entry that a snapshot claims to include. */
interface SnapshotLabel {
  readonly index: number;
  readonly lastTerm: number;
  readonly line: TraceLine;
}

/** Checks that snapshots match the log and the state, and that no command is applied twice. */
export class SnapshotFacts {
  readonly #findings: InvariantFindings;
  readonly #states: SnapshotState[] = [];
  /** By index: the term of a snapshot's last entry, as it was first reported. */
  readonly #lastTerms = new Map<number, { readonly lastTerm: number; readonly line: TraceLine }>();
  /** By session and sequence number: where a command was first applied. */
  readonly #applications = new Map<string, { readonly index: number; readonly line: TraceLine }>();

  constructor(findings: InvariantFindings) {
    this.#findings = findings;
  }

  /** The snapshot of entry `index` has a state with this hash. */
  addState(index: number, stateHash: string, line: TraceLine): void {
    this.#states.push({ index, stateHash, line });
  }

  /** The snapshot of entry `index` says that this entry is of term `lastTerm`. */
  addLastTerm(index: number, lastTerm: number, line: TraceLine): void {
    const known = this.#lastTerms.get(index);
    if (known === undefined) this.#lastTerms.set(index, { lastTerm, line });
    else if (known.lastTerm !== lastTerm)
      this.#wrongTerm({ index, lastTerm, line }, known.lastTerm, known.line);
  }

  /**
   * A session's command is applied at one index only, on all nodes and however often it was sent.
   *
   * @param firsts commands that a node applied for the first time: index, session, sequence number
   */
  addApplications(firsts: readonly (readonly [number, number, number])[], line: TraceLine): void {
    for (const [index, session, seq] of firsts) {
      const key = `${session} ${seq}`;
      const known = this.#applications.get(key);
      this.#findings.count('commands applied once', line);
      if (known === undefined) {
        this.#applications.set(key, { index, line });
      } else if (known.index !== index) {
        const places = `at index ${known.index} (${this.#findings.name(known.line.node)}) and at index ${index} (${this.#findings.name(line.node)})`;
        const message = `command ${seq} of session ${session} was applied twice: ${places}`;
        this.#findings.add('commands applied once', message, known.line, line);
      }
    }
  }

  /** Compares all snapshots with the states and entries that nodes had at the same index. */
  finish(
    stateAt: (
      index: number,
    ) => { readonly stateHash: string; readonly line: TraceLine } | undefined,
    committedAt: (
      index: number,
    ) => { readonly entry: TracedEntry; readonly line: TraceLine } | undefined,
  ): void {
    const firstStates = new Map<number, SnapshotState>();
    for (const state of this.#states) {
      const known = stateAt(state.index) ?? firstStates.get(state.index);
      if (known !== undefined) this.#findings.count('snapshot label equals state', state.line);
      if (known === undefined) firstStates.set(state.index, state);
      else if (known.stateHash !== state.stateHash) this.#wrongState(state, known.line);
    }
    for (const [index, { lastTerm, line }] of this.#lastTerms) {
      const known = committedAt(index);
      if (known !== undefined && known.entry.term !== lastTerm) {
        this.#wrongTerm({ index, lastTerm, line }, known.entry.term, known.line);
      }
    }
  }

  #wrongState({ index, line }: SnapshotState, known: TraceLine): void {
    const message = `the snapshot of entry ${index} on ${this.#findings.name(line.node)} has another state than ${this.#findings.name(known.node)} had at that entry`;
    this.#findings.add('snapshot label equals state', message, known, line);
  }

  #wrongTerm({ index, lastTerm, line }: SnapshotLabel, knownTerm: number, known: TraceLine): void {
    const message = `the snapshot of entry ${index} on ${this.#findings.name(line.node)} gives that entry term ${lastTerm}, but ${this.#findings.name(known.node)} has it with term ${knownTerm}`;
    this.#findings.add('snapshot label equals state', message, known, line);
  }
}
