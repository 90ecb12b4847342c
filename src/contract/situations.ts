/** The name of a situation in claims, in JSON and on the terminal. */
export type Situation = keyof typeof SITUATIONS;

/** Where stores have their bugs. A pass says nothing about a situation that it never reached. */
export const SITUATIONS = {
  'two-leaders': 'Two nodes each believe that they are the leader.',
  'deposed-read': 'A cut-off or paused leader gets a read after its successor has written the key.',
  'second-reign': 'A former leader becomes the leader again after another node has led.',
  'split-vote': 'A term has several candidates and no leader.',
  'replaced-entries': 'A leader replaces the uncommitted entries of a follower.',
  snapshot: 'A follower needs a snapshot.',
  'late-reply': 'A reply arrives in a later term.',
  'repeated-reply': 'A reply arrives twice.',
  'unsynced-power-cut': 'The power fails while a disk has unsynced data.',
  'recovery-power-cut': 'The power fails while a node starts.',
  'failed-sync-power-cut': 'The power fails after a sync has failed.',
  'bare-majority-restart': 'Just enough nodes have a committed entry, and one of them restarts.',
  'bare-majority-serves':
    'Each node has served in the smallest possible majority, while the others were away.',
} as const;

/** Whether each situation was reached. One that the evidence cannot show is missing. */
export type Situations = { [S in Situation]?: boolean };

/** In how many runs each situation was reached. One that no run could show is missing. */
export type SituationCounts = { readonly [S in Situation]?: number };

export const SITUATION_NAMES = Object.keys(SITUATIONS) as readonly Situation[];

export function countSituations(runs: readonly (Situations | undefined)[]): SituationCounts {
  const shown = SITUATION_NAMES.filter((name) => runs.some((run) => run?.[name] !== undefined));
  return Object.fromEntries(shown.map((name) => [name, runs.filter((run) => run?.[name]).length]));
}

/** Notes a moment at which a situation could have been reached. */
export type Probe = (situation: Situation, isReached: boolean) => void;
