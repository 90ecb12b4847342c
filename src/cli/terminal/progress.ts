import cliProgress from 'cli-progress';
import { visible } from '../../../checker/core/history/visible.ts';
import { nodeName } from '../../base/network.ts';
import { describeWait } from '../../base/waits.ts';
import type { RunProgress } from '../../run/orders.ts';
import { describeSeries, logSeries } from '../../run/simulate/series-log.ts';
import { CLEAR } from './print.ts';
import { columnsOf, truncate, wrap } from './text.ts';

/**
 * If standard error is not a terminal, a line is printed for every phase and after this much real
 * time.
 */
const LINE_INTERVAL_MS = 5000;
const WAIT_INTERVAL_MS = 10_000;
const BAR_INTERVAL_MS = 100;
const BAR_WIDTH = 10;

/** Shows how far a run has got. */
export interface ProgressView {
  show(progress: RunProgress): void;
  /** Ends the view. What is printed next starts on its own line. */
  end(): void;
}

/**
 * A live bar on a terminal, otherwise plain lines; nothing if it should be silent. Long waits get
 * lines of their own.
 *
 * @param isSimulated whether the run waits only in simulated time, which keeps no person waiting
 */
export function progressView(
  isSilent: boolean,
  output: NodeJS.WriteStream,
  isSimulated = false,
): ProgressView {
  if (isSilent) return { show: () => {}, end: () => {} };
  const view = output.isTTY ? barView(output) : lineView(output);
  const say = (text: string) => {
    view.clear();
    output.write(`${wrap(visible(text), columnsOf(output)).join('\n')}\n`);
  };
  const endWaits = isSimulated ? undefined : announceWaits(say);
  let isEnded = false;
  return {
    show: (progress) => {
      if (!isEnded) view.show(progress);
    },
    end: () => {
      isEnded = true;
      endWaits?.();
      view.clear();
    },
  };
}

/** Says now and then what this thread is waiting for, until the returned function is called. */
export function announceWaits(say: (text: string) => void): () => void {
  const timer = setInterval(() => {
    const wait = describeWait();
    if (wait !== undefined) say(wait);
  }, WAIT_INTERVAL_MS).unref();
  return () => clearInterval(timer);
}

/**
 * Shows lines on a terminal in place of those of the last call. The cursor returns to their
 * beginning, so a call without lines must come before other output.
 */
export function showLiveLines(lines: readonly string[], output: NodeJS.WriteStream): void {
  // The cursor cannot return to a line that has left the screen.
  const shown = lines
    .slice(0, (output.rows || Infinity) - 1)
    .map((line) => truncate(visible(line), columnsOf(output) - 1));
  const up = shown.length > 1 ? `\u001B[${shown.length - 1}A` : '';
  output.write(`\r\u001B[J${shown.join('\n')}${up}\r`);
}

/** Shows how many runs of a series have ended. */
export interface SeriesProgress {
  show(ended: number): void;
  /** Makes room for other output, until the next `show`. */
  clear(): void;
}

/** One line that is kept up to date on a terminal, otherwise a line now and then. */
export function seriesProgress(
  store: string,
  count: number,
  output: NodeJS.WriteStream,
): SeriesProgress {
  if (!output.isTTY) return { show: logSeries(store, count, output), clear: () => {} };
  return {
    show: (ended) =>
      output.write(CLEAR + truncate(describeSeries(store, count, ended), columnsOf(output) - 1)),
    clear: () => output.write(CLEAR),
  };
}

/** The progress of a run on one kind of output. */
interface ProgressLine extends Pick<ProgressView, 'show'>, Pick<SeriesProgress, 'clear'> {}

function barView(output: NodeJS.WriteStream): ProgressLine {
  let shownMs = 0;
  let isStarted = false;
  const bar = new cliProgress.SingleBar({
    stream: output,
    hideCursor: true,
    clearOnComplete: true,
    format: (options, params, payload) => {
      const line = `${cliProgress.Format.BarFormat(params.progress, options)} ${payload.line}`;
      // The library clears the line from the cursor on, which would erase a character in the last
      // column.
      return truncate(line, params.maxWidth - 1);
    },
    barsize: BAR_WIDTH,
    barCompleteChar: '█',
    barIncompleteChar: '░',
  });
  return {
    show: (progress) => {
      const nowMs = performance.now();
      if (isStarted && nowMs - shownMs < BAR_INTERVAL_MS) return;
      shownMs = nowMs;
      const payload = { line: lineOf(progress) };
      const elapsedMs = Math.min(progress.elapsedMs, progress.totalMs);
      if (isStarted) bar.update(elapsedMs, payload);
      else bar.start(progress.totalMs, elapsedMs, payload);
      isStarted = true;
    },
    clear: () => {
      if (isStarted) bar.stop();
      isStarted = false;
    },
  };
}

function lineView(output: NodeJS.WriteStream): ProgressLine {
  let shownMs = Number.NEGATIVE_INFINITY;
  let phase = '';
  return {
    show: (progress) => {
      const nowMs = performance.now();
      if (progress.phase === phase && nowMs - shownMs < LINE_INTERVAL_MS) return;
      shownMs = nowMs;
      phase = progress.phase;
      output.write(`${lineOf(progress)}\n`);
    },
    clear: () => {},
  };
}

function lineOf(progress: RunProgress): string {
  const { ok, fail, info, leader, faults, nodeNames } = progress;
  const name = leader && `leader ${nodeName(leader, nodeNames)}`;
  const leads = name === null ? 'no leader' : (name ?? []);
  const active = faults.length === 0 ? [] : faults.join(' + ');
  const parts = [describePhase(progress), `ok ${ok} fail ${fail} info ${info}`, leads, active];
  return visible(parts.flat().join(' | '));
}

/** `36/60 s faults`. */
export function describePhase({ phase, elapsedMs, totalMs }: RunProgress): string {
  return `${seconds(elapsedMs)}/${seconds(totalMs)} s ${phase}`;
}

function seconds(durationMs: number): string {
  return (durationMs / 1000).toFixed(0);
}
