/** The properties of a runtime: the simulator, containers, processes or Kubernetes. */
export interface RuntimeTraits {
  /** Whether the same seed gives the same run. */
  readonly isRepeatable: boolean;
  /**
   * Whether all nodes and clients share a virtual clock. Then the speed of the machine does not
   * matter, nodes restart at once, and timestamps of different nodes are comparable.
   */
  readonly hasVirtualTime: boolean;
  /** Whether a whole run fits into one worker thread, so that each core can do one. */
  readonly runsInWorker: boolean;
  /**
   * Whether the run creates containers. They load the machine, and outlive a harness that is
   * killed.
   */
  readonly usesContainers: boolean;
  /** Whether the nodes exist without the run, so that others may restart or harm them. */
  readonly isShared: boolean;
  /** A generous estimate of the real time that a run takes besides waiting for real clocks. */
  readonly overheadMs: number;
}

const REAL = { isRepeatable: false, hasVirtualTime: false, runsInWorker: false, isShared: false };

const TRAITS: Readonly<Record<RuntimeName, RuntimeTraits>> = {
  sim: {
    isRepeatable: true,
    hasVirtualTime: true,
    runsInWorker: true,
    usesContainers: false,
    isShared: false,
    overheadMs: 5000,
  },
  processes: { ...REAL, usesContainers: false, overheadMs: 10_000 },
  docker: { ...REAL, usesContainers: true, overheadMs: 30_000 },
  kubernetes: { ...REAL, usesContainers: false, isShared: true, overheadMs: 30_000 },
};
/** Where nodes run. */
export type RuntimeName = 'sim' | 'docker' | 'processes' | 'kubernetes';

/** The end of a phrase such as `the bundled store in the simulator`. */
export const RUNTIME_PHRASES: Readonly<Record<RuntimeName, string>> = {
  sim: 'in the simulator',
  docker: 'in containers',
  processes: 'as processes',
  kubernetes: 'on Kubernetes',
};

/** The traits of a `System`, or of a stored record of one, such as the configuration of a run. */
export function getTraits({ cluster }: { readonly cluster: RuntimeName }): RuntimeTraits {
  return TRAITS[cluster];
}
