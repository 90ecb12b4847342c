import type { AnswerFacts } from '../../../contract/trace-check.ts';

/** Something that happened to a node, and how long before the wrong answer. */
export interface PastEvent {
  readonly name: string;
  readonly ageNs: number;
}

/** The last events of each kind that can change a state. Each is missing if none was seen. */
export interface StateEvents {
  readonly restart?: PastEvent | undefined;
  readonly snapshot?: PastEvent | undefined;
  /** An election that replaced a leader. */
  readonly takeover?: PastEvent | undefined;
}

/** Why a state may be wrong. Each list has the most likely cause first. */
export interface StateGuesses {
  /** Their precondition explains this very answer. */
  readonly likely: readonly string[];
  /** Their precondition only came before it. Never empty if `likely` is. */
  readonly possible: readonly string[];
}

const STATE_MACHINE =
  'Check how the state machine executes each command: how it compares, stores and returns keys and values.';

/** Guesses why a node had a wrong state. A cause is named only if its precondition was recorded. */
export function guessWrongState(
  { isCalm, isKeyLost, isDeliveredAgain, missedAgeNs = 0, oldValueAgeNs = 0 }: AnswerFacts,
  { restart, snapshot, takeover }: StateEvents,
): StateGuesses {
  if (isCalm) {
    const guess = `No fault had begun, and no change of leader was seen. So the state machine itself is probably wrong. ${STATE_MACHINE}`;
    return { likely: [guess], possible: [] };
  }
  const likely: string[] = [];
  const possible: string[] = [];
  if (isDeliveredAgain) {
    likely.push(
      'The network delivered a request again that explains this answer. So that request is probably executed twice (§8). How is a duplicate recognised?',
    );
  }
  const loss = isKeyLost ? 'the key was gone' : 'the answer was wrong';
  const rebuilds = [
    restart && {
      ...restart,
      guess: `${restart.name} restarted, and afterwards ${loss}. How does it rebuild its state from its snapshot and its log? It must apply every entry after the snapshot again, also those that it had applied before the restart.`,
    },
    snapshot && {
      ...snapshot,
      guess: `${snapshot.name} was sent a snapshot, and afterwards ${loss}. Does a snapshot have the whole state up to its index, and does the node continue with the entry after it?`,
    },
  ]
    .filter((one) => one !== undefined)
    .sort((a, b) => a.ageNs - b.ageNs);
  if (takeover !== undefined) {
    const twice =
      takeover.ageNs < oldValueAgeNs && !isDeliveredAgain
        ? ' Or a node sends the request with the old value again to the new leader, and it is executed twice (§8).'
        : '';
    possible.push(
      `The leader had changed, so a follower may have had entries that were never committed. It may commit beyond the last entry of a request, and apply them.${twice}`,
    );
  }
  for (const { ageNs, guess } of rebuilds) (ageNs < missedAgeNs ? likely : possible).push(guess);
  return { likely, possible: [...possible, STATE_MACHINE] };
}
