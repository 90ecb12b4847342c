import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { UsageError } from '../src/base/errors.ts';
import { benchChecker } from './checker/bench-checker.ts';
import { benchControls } from './checker/controls.ts';
import { benchFalseAlarms } from './mutants/bench-false-alarms.ts';
import { benchMutants } from './mutants/bench-mutants.ts';
import { refuse } from './mutants/options.ts';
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
 * `checker`, `mutants`, `nightly`, `nodes`, `recorder`, `report`, `sim`, `track-record` and `transactions` in `NAME/bench-NAME.ts`;
 * `false-alarms` in `mutants/`; `pictures` in `report/`.
 *
 * A benchmark that writes a page refuses to start on a tree with changes, or on a busy machine: see `page.ts`.
 */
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
  if (positionals.join() === 'track-record') return await benchTrackRecord(ROOT, folder, values);
  if (positionals.join() === 'nodes') return await benchNodes(ROOT, folder, isQuick);
  if (positionals.join() === 'sim') return await benchSim(ROOT, isQuick);
  if (positionals.join() === 'transactions') return await benchTransactions(ROOT, isQuick);
  if (positionals.join() === 'pictures') return await makePictures(ROOT, folder);
  if (positionals.join() === 'report') return await benchReport(ROOT, folder, isQuick);
  if (positionals.join() === 'mutants') return await benchMutants(ROOT, folder, values);
  if (positionals.join() === 'false-alarms') return await benchFalseAlarms(ROOT, values.minutes);
  const commands = Number(values.commands);
  if (positionals.join() === 'memory' && Number.isInteger(commands) && commands >= 1_000) {
    return await benchMemory(ROOT, folder, commands);
  }
  if (positionals.join() !== 'checker') return printUsage();
  await benchChecker(ROOT, folder, values);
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
        'skip-growth': { type: 'boolean' },
        seeds: { type: 'string' },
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
  process.stderr.write(
    'usage: npm run bench -- checker [--quick | --full | --only SHAPE] [--skip-growth]\n',
  );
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
  process.stderr.write(
    '       npm run bench -- track-record [--quick] [--only BUG,…] [--seeds N] [--minutes N]\n',
  );
  process.stderr.write('       npm run bench -- snapshots\n');
  process.stderr.write('       npm run bench -- pictures\n');
  process.stderr.write(
    '       npm run bench -- mutants [--only ID | rare] [--budget SECONDS] [--minutes N] [--json]\n',
  );
  process.stderr.write('       npm run bench -- mutants --docker [--only ID,…] [--minutes N]\n');
  process.stderr.write('       npm run bench -- false-alarms [--minutes N]\n');
  process.stderr.write('       npm run bench -- memory [--commands N], N from 1,000 on\n');
  process.exitCode = 64;
}

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-bench-'));
try {
  await main(folder);
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  refuse(error.message);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
