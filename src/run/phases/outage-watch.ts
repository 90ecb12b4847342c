import { NS_PER_MS } from '../../base/time.ts';
import type { Observation } from '../../contract/system.ts';
import { findTotalOutages } from '../verdict/service/outages.ts';
import type { LiveRun } from './live-run.ts';

/** The outage rule is checked only this often, because each check takes a pass over the history. */
const CHECK_INTERVAL_MS = 1000;

/** Applies the verdict's outage rule during a run, and hurries the run at the first outage. */
export class OutageWatch {
  readonly #run: LiveRun;
  #successes = 0;
  #servedNs = 0;
  #checkedNs = 0;
  /** The last moment on a fast clock, which may have caused an outage until then. */
  #fastNs = 0;

  constructor(run: LiveRun) {
    this.#run = run;
  }

  /** How long no operation has succeeded, as of the last poll. */
  get silentMs(): number {
    return (this.#run.nowNs - this.#servedNs) / NS_PER_MS;
  }

  /** Call it after each poll of the nodes. */
  note(seen: readonly Observation[]): void {
    const run = this.#run;
    const { recorder, recovery, nowNs } = run;
    if (run.cluster.fastClock?.hasEnded === false) this.#fastNs = nowNs;
    const wasSilent = this.silentMs >= recovery.patienceMs;
    const hasServed = recorder.counts.ok > this.#successes;
    if (hasServed) [this.#successes, this.#servedNs] = [recorder.counts.ok, nowNs];
    const isDue = hasServed || nowNs - this.#checkedNs >= CHECK_INTERVAL_MS * NS_PER_MS;
    if (!wasSilent || !isDue || run.isHurried || this.#mayGetExcuse(seen)) return;
    this.#checkedNs = nowNs;
    const records = {
      config: run.config,
      history: recorder.events,
      observations: [...recorder.observations, { type: 'recovery' as const, ...recovery.current }],
      phases: run.readPhases(),
      reads: run.clientPool.context.workload.reads,
    };
    if (findTotalOutages(records, this.#fastNs).some(({ course }) => course === undefined))
      run.hurry();
  }

  /**
   * Whether the silence may yet be excused: a fault that is being injected and a node that is
   * starting appear in the records only later.
   */
  #mayGetExcuse(seen: readonly Observation[]): boolean {
    const { faultsInForce, phase } = this.#run;
    const haveStarted =
      phase === 'healed' || phase === 'final' || seen.every(({ status }) => status !== null);
    return faultsInForce.size > 0 || !haveStarted;
  }
}
