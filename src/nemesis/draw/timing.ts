/** How long faults and the pauses between them last, derived from the election timeout. */
export interface Timing {
  /** Before the first fault. */
  readonly leadInMs: number;
  /**
   * The shortest fault that must lead to a new leader: three times the longest election timeout.
   */
  readonly leaderFaultMs: number;
  /** The shortest of the other faults. */
  readonly faultMs: number;
  /** The longest fault, if there is time. */
  readonly longestFaultMs: number;
  /** How long the whole cluster may be down. */
  readonly blackoutMs: number;
  /** The shortest time for which a node is down, so short that the other nodes do not notice. */
  readonly shortestDisruptionMs: number;
  /** The shortest and the longest time between two faults, for the cluster to recover and work. */
  readonly gapMs: number;
  readonly longestGapMs: number;
}

/** About how many faults a phase gets, one after the other. */
export const PACES = { calm: 8, brisk: 20, hectic: 60 } as const;

/** `relentless`: the next fault comes before the cluster has recovered from the last one. */
export type Pace = keyof typeof PACES | 'relentless';

/**
 * Chooses the lengths so that as many faults as the pace says fit into the fault phase, or fewer if
 * it is short.
 */
export function timingFor(
  faultPhaseMs: number,
  electionTimeoutMs: number,
  pace: Pace = 'calm',
): Timing {
  if (pace === 'relentless') {
    return {
      ...timingFor(faultPhaseMs, electionTimeoutMs, 'hectic'),
      faultMs: electionTimeoutMs,
      longestFaultMs: 4 * electionTimeoutMs,
      gapMs: Math.ceil(electionTimeoutMs / 10),
      longestGapMs: 2 * electionTimeoutMs,
    };
  }
  // Each follower waits between one and two election timeouts (§5.2).
  const longestElectionMs = 2 * electionTimeoutMs;
  const leaderFaultMs = 3 * longestElectionMs;
  const gapMs = 3 * electionTimeoutMs;
  return {
    leadInMs: electionTimeoutMs,
    leaderFaultMs,
    faultMs: 3 * electionTimeoutMs,
    longestFaultMs: Math.max(
      leaderFaultMs,
      Math.min(12_000, Math.floor(faultPhaseMs / PACES[pace])),
    ),
    blackoutMs: electionTimeoutMs,
    shortestDisruptionMs: Math.ceil(electionTimeoutMs / 10),
    gapMs,
    longestGapMs: Math.max(gapMs, Math.min(6000, Math.floor(faultPhaseMs / PACES[pace] / 1.5))),
  };
}

/** Something that needs time in a schedule: at least `minMs`, and up to `maxMs` if that is more. */
export interface Span {
  readonly minMs: number;
  readonly maxMs: number;
}

/** An item with its start time and length in a schedule. */
export interface Slot<T> {
  readonly item: T;
  readonly atMs: number;
  readonly forMs: number;
}

/** The least time that these spans take one after the other, each followed by a gap. */
export function leastMs(spans: readonly Span[], timing: Timing): number {
  return spans.reduce((sum, { minMs }) => sum + minMs + timing.gapMs, timing.leadInMs);
}

/** The time that these spans take on average. */
export function averageMs(spans: readonly Span[], timing: Timing): number {
  const gapMs = (timing.gapMs + timing.longestGapMs) / 2;
  return spans.reduce(
    (sum, { minMs, maxMs }) => sum + (minMs + maxMs) / 2 + gapMs,
    timing.leadInMs,
  );
}

/**
 * Places spans one after the other within `phaseMs`, which must be at least their `leastMs`.
 *
 * @param drawExtra draws how much a fault or gap exceeds its minimum. If that does not fit, all are
 * shortened in proportion.
 */
export function layOut<T extends Span>(
  items: readonly T[],
  phaseMs: number,
  timing: Timing,
  drawExtra: (mostMs: number) => number,
): readonly Slot<T>[] {
  const wishes = items.map(({ minMs, maxMs }) => ({
    lengthMs: drawExtra(Math.max(0, maxMs - minMs)),
    gapMs: drawExtra(timing.longestGapMs - timing.gapMs),
  }));
  const wishedMs = wishes.reduce((sum, { lengthMs, gapMs }) => sum + lengthMs + gapMs, 0);
  const spareMs = phaseMs - leastMs(items, timing);
  const granted = (wishMs: number): number =>
    wishedMs <= spareMs ? wishMs : Math.floor((wishMs * spareMs) / wishedMs);
  let atMs = timing.leadInMs;
  return items.map((item, i) => {
    const wish = wishes[i] ?? { lengthMs: 0, gapMs: 0 };
    const placed = { item, atMs, forMs: item.minMs + granted(wish.lengthMs) };
    atMs += placed.forMs + timing.gapMs + granted(wish.gapMs);
    return placed;
  });
}
