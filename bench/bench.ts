import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { type Case, cases, publishedFolder } from './checker/cases.ts';
import { benchControls } from './checker/controls.ts';
import { type Growth, growthTable, measureGrowth } from './checker/growth/growth.ts';
import { measure, measureEach, median } from './checker/measure.ts';
import { pairing } from './checker/pairing.ts';
import { Porcupine } from './checker/porcupine.ts';
import { publish, type Row, tableOf } from './checker/report.ts';
import { sourceOf, sourceOfPlan } from './checker/source.ts';
import { storedMs } from './checker/stored.ts';
import { wholeProcess } from './checker/whole-process.ts';
import { benchFalseAlarms } from './mutants/bench-false-alarms.ts';
import { benchMutants } from './mutants/bench-mutants.ts';
import { benchNightly } from './nightly/bench-nightly.ts';
import { benchNodes } from './nodes/bench-nodes.ts';
import { benchElections } from './raft/bench-elections.ts';
import { benchMemory, QUICK_COMMANDS } from './raft/bench-memory.ts';
import { benchRaft } from './raft/bench-raft.ts';
import { benchRestart } from './raft/bench-restart.ts';
import { benchSnapshots } from './raft/bench-snapshots.ts';
import { benchRecorder } from './recorder/bench-recorder.ts';
import { benchReport } from './report/bench-report.ts';
import { makePictures } from './report/pictures.ts';
import { benchSim } from './sim/bench-sim.ts';
import { benchTrackRecord } from './track-record/bench-track-record.ts';
import { benchTransactions } from './transactions/bench-transactions.ts';

/**
 * The command `npm run bench -- NAME`. `raft`, `snapshots`, `elections`, `restart` and `memory` are
 * in `raft/bench-NAME.ts`; `controls` in `checker/controls.ts`;
 * `mutants`, `nightly`, `nodes`, `recorder`, `report`, `sim`, `track-record` and `transactions` in `NAME/bench-NAME.ts`;
 * `false-alarms` in `mutants/`; `pictures` in `report/`.
 *
 * `npm run bench -- checker [--quick | --full | --only SHAPE]` is here. It measures the checker and, if Go is
 * installed, Porcupine on the same histories. Without Go it compares with stored times. It writes
 * the table to `results/benchmarks/`, except with `--quick`. `--only SHAPE` measures only how the time for
 * histories of that kind grows, and writes nothing.
 */
const PORCUPINE_TIMEOUT_MS = 5_000;
const PORCUPINE_RUNS = 5;
const PORCUPINE_RUNS_OF_EACH = 15;
const SERIES_OF_EACH = 4;
const FIRST_PASSES = 5;
const FIRST_PASS_TARGET_MS = 60;
const ROOT = fileURLToPath(new URL('../../', import.meta.url));

async function main(folder: string): Promise<void> {
  const given = argumentsGiven();
  if (given === null) return printUsage();
  const { values, positionals } = given;
  if (positionals.join() === 'raft') return await benchRaft(ROOT, folder, values.quick === true);
  if (positionals.join() === 'snapshots') return await benchSnapshots(folder);
  const isQuick = values.quick === true;
  if (positionals.join() === 'elections') return await benchElections(ROOT, folder, isQuick);
  if (positionals.join() === 'restart') return await benchRestart(ROOT, folder, isQuick);
  if (positionals.join() === 'recorder') return await benchRecorder(ROOT, folder, isQuick);
  if (positionals.join() === 'controls') return benchControls(ROOT, folder, isQuick);
  if (positionals.join() === 'nightly') return await benchNightly(folder, isQuick);
  if (positionals.join() === 'track-record') {
    return await benchTrackRecord(ROOT, folder, { isQuick, only: values.only });
  }
  if (positionals.join() === 'nodes') return await benchNodes(ROOT, folder, isQuick);
  if (positionals.join() === 'sim') return await benchSim(ROOT, isQuick);
  if (positionals.join() === 'transactions') return benchTransactions(ROOT, isQuick);
  if (positionals.join() === 'pictures') return await makePictures(ROOT, folder);
  if (positionals.join() === 'report') return await benchReport(ROOT, folder, isQuick);
  if (positionals.join() === 'mutants') return await benchMutants(ROOT, folder, values);
  if (positionals.join() === 'false-alarms') return await benchFalseAlarms(ROOT, values.minutes);
  const commands = Number(values.commands);
  if (positionals.join() === 'memory' && Number.isInteger(commands) && commands >= 1_000) {
    return await benchMemory(ROOT, folder, commands);
  }
  if (positionals.join() !== 'checker') return printUsage();
  if (values.only !== undefined) {
    process.stdout.write(`${growthTable(measureGrowth(folder, values.only))}\n`);
    return;
  }
  const isIn = ({ when }: Case) =>
    when === 'always' || (when === 'not quick' ? values.quick !== true : values.full === true);
  const porcupine = Porcupine.build(join(ROOT, 'bench', 'porcupine'), folder);
  const rows: Row[] = [];
  for (const one of cases().filter(isIn)) {
    for (const row of await rowsOf(one, porcupine, folder)) {
      rows.push(row);
      process.stdout.write(`${tableOf(rows).split('\n').at(-1)}\n`);
    }
  }
  const published = publishedFolder();
  if (published !== null) rows.splice(1, 0, firstPass(published));
  rows.push(pairing(100_000));
  const growth: Growth[] = [];
  if (values.quick !== true) {
    rows.push(...wholeProcess(ROOT, folder, 1_000_000));
    growth.push(...measureGrowth(folder));
  }
  const flag = values.full === true ? ' --full' : '';
  const about = {
    command: `npm run bench -- checker${flag}`,
    other: porcupine === null ? 'Porcupine v1.3.0, stored times' : porcupineText(porcupine),
  };
  process.stdout.write(`\n${about.other}\n${tableOf(rows)}\n`);
  if (values.quick === true) return;
  process.stdout.write(`\n${growthTable(growth)}\n${publish(ROOT, rows, growth, about)}\n`);
}

/** Null if there is an unknown option. */
function argumentsGiven() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        quick: { type: 'boolean' },
        full: { type: 'boolean' },
        commands: { type: 'string', default: `${QUICK_COMMANDS}` },
        only: { type: 'string' },
        budget: { type: 'string' },
        minutes: { type: 'string' },
        json: { type: 'boolean' },
        docker: { type: 'boolean' },
      },
    });
  } catch {
    return null;
  }
}

function printUsage(): void {
  process.stderr.write('usage: npm run bench -- checker [--quick | --full | --only SHAPE]\n');
  for (const name of [
    'raft',
    'recorder',
    'elections',
    'restart',
    'controls',
    'nightly',
    'nodes',
    'sim',
    'report',
    'transactions',
  ]) {
    process.stderr.write(`       npm run bench -- ${name} [--quick]\n`);
  }
  process.stderr.write('       npm run bench -- track-record [--quick] [--only BUG]\n');
  process.stderr.write('       npm run bench -- snapshots\n');
  process.stderr.write('       npm run bench -- pictures\n');
  process.stderr.write(
    '       npm run bench -- mutants [--only ID | rare] [--budget SECONDS] [--minutes N] [--json]\n',
  );
  process.stderr.write('       npm run bench -- mutants --docker [--only ID] [--minutes N]\n');
  process.stderr.write('       npm run bench -- false-alarms [--minutes N]\n');
  process.stderr.write('       npm run bench -- memory [--commands N], N from 1,000 on\n');
  process.exitCode = 64;
}

async function rowsOf(one: Case, porcupine: Porcupine | null, folder: string): Promise<Row[]> {
  const { source, compared } = await prepared(one, porcupine, folder);
  const { timeLimitMs = 60_000 } = one;
  const options = one.decisionOnly ? { timeLimitMs, minimizingMs: 0 } : { timeLimitMs };
  const measured = await measure(source, one.model, options);
  const ms = median(measured.ms);
  const { targetMs } = one;
  const { each, ...other } = compared;
  const row: Row = {
    name: one.name,
    ...{ verdicts: measured.verdicts, engines: measured.engines, ms, ...other },
    target: targetMs === null ? '' : `<= ${targetMs} ms`,
    isMet: targetMs === null ? null : ms <= targetMs && isDecided(one, measured.verdicts),
  };
  if (one.comparesEach !== true || porcupine === null || each === null) return [row];
  let [ours, theirs] = [await measureEach(source, one.model, options), each];
  // Other work can slow the machine down for seconds, so both get the best of several series.
  for (let series = 1; series < SERIES_OF_EACH; series++) {
    ours = bestOf(ours, await measureEach(source, one.model, options));
    const { each: again } = otherOf(one, await one.histories(), porcupine);
    theirs = bestOf(theirs, again ?? []);
  }
  return [row, ...byEach(row, ours, theirs)];
}

function sumOf(ms: readonly number[]): number {
  return ms.reduce((sum, one) => sum + one, 0);
}

function bestOf(some: readonly number[], others: readonly number[]): number[] {
  return some.map((ms, place) => Math.min(ms, others[place] ?? ms));
}

/** Measures Porcupine first, so that its events are not in memory while we measure ours. */
async function prepared(one: Case, porcupine: Porcupine | null, folder: string) {
  const histories = await one.histories();
  const compared = otherOf(one, histories, porcupine);
  const { plan } = one;
  const source = plan === undefined ? sourceOf(histories, folder) : sourceOfPlan(plan, folder);
  return { source, compared };
}

/**
 * Two rows for measurements of each history by itself: the sum of all, and the history with the
 * worst ratio to Porcupine.
 */
function byEach(whole: Row, ours: readonly number[], theirs: readonly number[]): Row[] {
  const name = whole.name.replace('one pass', 'each log repeated');
  const ratios = ours.map((ms, place) => (theirs[place] ?? Number.NaN) / ms);
  const slower = ratios.filter((ratio) => !(ratio >= 1)).length;
  const worst = ratios.indexOf(Math.min(...ratios));
  const all: Row = {
    ...whole,
    ...{ name, ms: sumOf(ours), otherMs: sumOf(theirs), target: '', isMet: null },
  };
  const slowest: Row = {
    ...{ name: `${name}: the log with the worst ratio`, verdicts: '', engines: '' },
    ...{ ms: ours[worst] ?? Number.NaN, otherMs: theirs[worst] ?? null },
    other: `Porcupine; slower on ${slower} of ${ours.length}`,
    ...{ target: 'none slower', isMet: slower === 0 },
  };
  return [all, slowest];
}

/** An `inconclusive` verdict meets the target only if the case has a time limit. */
function isDecided({ timeLimitMs }: Case, verdicts: string): boolean {
  return timeLimitMs !== undefined || !verdicts.includes('inconclusive');
}

function otherOf(
  one: Case,
  histories: Awaited<ReturnType<Case['histories']>>,
  porcupine: Porcupine | null,
): Pick<Row, 'other' | 'otherMs'> & { readonly each: readonly number[] | null } {
  const each = null;
  if (one.porcupine === null) return { otherMs: null, other: 'Porcupine: out of memory', each };
  if (porcupine === null) {
    const ms = storedMs[one.name] ?? null;
    return {
      otherMs: ms,
      other: ms === null ? 'Porcupine: out of time or memory' : 'stored',
      each,
    };
  }
  const runs = one.comparesEach === true ? PORCUPINE_RUNS_OF_EACH : PORCUPINE_RUNS;
  const limits = { timeoutMs: PORCUPINE_TIMEOUT_MS, runs };
  const timed = porcupine.time(one.porcupine, one.model, histories, limits);
  const failed = timed.find(({ result }) => result !== 'Ok' && result !== 'Illegal');
  if (failed !== undefined) {
    const why = failed.result === 'Unknown' ? `> ${PORCUPINE_TIMEOUT_MS / 1_000} s` : failed.result;
    return { otherMs: null, other: `Porcupine: ${why}`, each };
  }
  const medians = timed.map(({ ms }) => median(ms));
  return { otherMs: sumOf(medians), other: 'Porcupine', each: medians };
}

/** One pass over the etcd logs in a new process, several times. */
function firstPass(folder: string): Row {
  const script = fileURLToPath(new URL('./checker/first-pass.js', import.meta.url));
  const ms = Array.from({ length: FIRST_PASSES }, () =>
    Number(execFileSync(process.execPath, [script, folder], { encoding: 'utf8' })),
  );
  const name = '102 etcd logs, first pass of a new process, decision only';
  const target = `<= ${FIRST_PASS_TARGET_MS} ms`;
  const isMet = median(ms) <= FIRST_PASS_TARGET_MS;
  return {
    name,
    verdicts: '',
    engines: '',
    ms: median(ms),
    otherMs: null,
    other: '',
    target,
    isMet,
  };
}

function porcupineText({ goVersion }: Porcupine): string {
  return `Porcupine v1.3.0 in the same run (${goVersion}), at most ${PORCUPINE_TIMEOUT_MS / 1_000} s a history`;
}

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-bench-'));
try {
  await main(folder);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
