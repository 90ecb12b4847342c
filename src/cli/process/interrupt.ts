import { forReader } from '../../base/command-line.ts';
import type { Cluster } from '../../contract/system.ts';
import { Stop } from '../../run/stop.ts';
import { tell } from '../terminal/print.ts';
import { EXIT_CODES } from './exit-codes.ts';
import { setLastAction } from './last-resort.ts';
import { isUnderNohup } from './nohup.ts';
import { watchNpm } from './npm-parent.ts';

/**
 * Removes the cluster and ends the process after Ctrl-C or if the terminal is closed, for commands
 * that have nothing to save.
 */
export function stopOnSignal(cluster: Pick<Cluster, 'stop'>): void {
  setLastAction(() => cluster.stop());
  const stop = () => {
    tell('Stopping: cleaning up.');
    cluster.stop().finally(() => process.exit(EXIT_CODES.error));
  };
  process.once('SIGINT', stop);
  process.once('SIGTERM', stop);
  // The kernel and the shell both report a closed terminal, so the second signal must not end the
  // process.
  if (!isUnderNohup()) process.on('SIGHUP', stop);
}

/** `timeout` and npm send the same signal twice. A person takes longer to press Ctrl-C again. */
const SAME_SIGNAL_MS = 100;

/** What the user is told after the first and the second signal. */
interface StopTexts {
  readonly first: string;
  readonly second: string;
}

/** The texts for runs. */
function runTexts(): StopTexts {
  return {
    first: 'Stopping: healing the faults and checking what was recorded.',
    second: `Stopping without a verdict. To get it later, run: ${forReader.command('report')}`,
  };
}

/**
 * Ends a run early. After the first SIGINT or SIGTERM, a closed terminal (SIGHUP), or the end of
 * the npm process that started the run, faults are healed and what was recorded is checked. After a
 * second SIGINT or SIGTERM the cluster is removed and the process ends without a verdict.
 */
export class Interrupt {
  readonly stop: Stop = new Stop();
  readonly #onFirst: () => void;
  readonly #texts: StopTexts;
  readonly #npm = watchNpm(() => this.#stopEarly());
  #cluster: Pick<Cluster, 'stop'> | null = null;
  /** Whether a signal may still be a copy of the first one. */
  #mayBeCopy = false;
  #copyTimer: NodeJS.Timeout | undefined;
  #isSecond = false;

  /** @param onFirst called before the first message is printed, to clear the progress bar */
  constructor(onFirst: () => void, texts: StopTexts = runTexts()) {
    this.#texts = texts;
    this.#onFirst = onFirst;
    process.on('SIGINT', this.#onSignal);
    process.on('SIGTERM', this.#onSignal);
    process.on('SIGHUP', this.#onHangup);
  }

  /** Sets the cluster to remove if the process must end at once. */
  watch(cluster: Pick<Cluster, 'stop'>): void {
    this.#cluster = cluster;
    setLastAction(() => cluster.stop());
  }

  /** Gives signals their usual effect again. */
  release(): void {
    process.off('SIGINT', this.#onSignal);
    process.off('SIGTERM', this.#onSignal);
    process.off('SIGHUP', this.#onHangup);
    this.#npm.stop();
    clearTimeout(this.#copyTimer);
  }

  #onSignal = (): void => {
    if (!this.stop.stopped) this.#stopEarly();
    else if (!this.#mayBeCopy) this.#stopAtOnce();
  };

  /** Never counts as a second signal: the kernel and the shell both report a closed terminal. */
  #onHangup = (): void => {
    if (!isUnderNohup()) this.#stopEarly();
  };

  #stopEarly(): void {
    if (this.stop.stopped) return;
    this.stop.set();
    this.#mayBeCopy = true;
    // A busy process gets to a signal late. It reads all that are waiting before an immediate.
    this.#copyTimer = setTimeout(() => setImmediate(this.#offerToStopAtOnce), SAME_SIGNAL_MS);
    this.#copyTimer.unref();
    this.#onFirst();
    tell(this.#texts.first);
  }

  /** The offer is made only now, because an earlier signal would count as a copy of the first. */
  #offerToStopAtOnce = (): void => {
    this.#mayBeCopy = false;
    tell('Press Ctrl-C again to stop at once.');
  };

  #stopAtOnce(): void {
    if (this.#isSecond) return;
    this.#isSecond = true;
    tell(this.#texts.second);
    const removed = this.#cluster?.stop() ?? Promise.resolve();
    removed.catch(() => undefined).finally(() => process.exit(EXIT_CODES.error));
  }
}
