import cliProgress from 'cli-progress';
import { visible } from '../../../checker/history/visible.ts';
import { nodeName } from '../../base/network.ts';
import type { RunProgress } from '../../run/phase-runner.ts';
import { describeSeries, logSeries } from '../../run/simulate/series-log.ts';
import { CLEAR } from './print.ts';
import { columnsOf, truncate } from './text.ts';

/**
 * If standard error is not a terminal, a line is printed for every phase and after this much real
 * time.
 */
const LINE_INTERVAL_MS = 5000;
const BAR_INTERVAL_MS = 100;
const BAR_WIDTH = 10;

/** Shows how far a run has got. */
export interface ProgressView {
  show(progress: RunProgress): void;
  /** Ends the view. What is printed next starts on its own line. */
  end(): void;
}

/** A live bar on a terminal, otherwise plain lines; nothing if it should be silent. */
export function progressView(isSilent: boolean, output: NodeJS.WriteStream): ProgressView {
  if (isSilent) return { show: () => {}, end: () => {} };
  return output.isTTY ? barView(output) : lineView(output);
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

function barView(output: NodeJS.WriteStream): ProgressView {
  let shownMs = 0;
  let isStarted = false;
  let isEnded = false;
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
      if (isEnded) return;
      if (isStarted && nowMs - shownMs < BAR_INTERVAL_MS) return;
      shownMs = nowMs;
      const payload = { line: lineOf(progress) };
      const elapsedMs = Math.min(progress.elapsedMs, progress.totalMs);
      if (isStarted) bar.update(elapsedMs, payload);
      else bar.start(progress.totalMs, elapsedMs, payload);
      isStarted = true;
    },
    end: () => {
      if (isStarted && !isEnded) bar.stop();
      isEnded = true;
    },
  };
}

function lineView(output: NodeJS.WriteStream): ProgressView {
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
    end: () => {},
  };
}

function lineOf(progress: RunProgress): string {
  const { phase, elapsedMs, totalMs, ok, fail, info, leader, faults, nodeNames } = progress;
  const time = `${seconds(elapsedMs)}/${seconds(totalMs)} s`;
  const name = leader && `leader ${nodeName(leader, nodeNames)}`;
  const leads = name === null ? 'no leader' : (name ?? []);
  const active = faults.length === 0 ? [] : faults.join(' + ');
  const parts = [`${time} ${phase}`, `ok ${ok} fail ${fail} info ${info}`, leads, active];
  return visible(parts.flat().join(' | '));
}

function seconds(durationMs: number): string {
  return (durationMs / 1000).toFixed(0);
}
