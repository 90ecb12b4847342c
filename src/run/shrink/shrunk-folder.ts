/** The folder `shrunk`, beside the records of a failed run: the simplest run that fails like it. */
import { existsSync, readdirSync, readFileSync, renameSync, rmdirSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { forFile } from '../../base/command-line.ts';
import { isRunning } from '../../base/process-identity.ts';
import type { StoreChoice } from '../../contract/store-choice.ts';
import { formatChoice } from '../../contract/store-choice.ts';
import { toScenarioFile } from '../../nemesis/scenario/file-schema.ts';
import type { Scenario } from '../../nemesis/scenario/scenario.ts';
import { formatScenario } from '../../nemesis/scenario/write-scenario.ts';
import {
  makeFolders,
  makeFreeFolder,
  RUN_FILES,
  readRunFile,
  writeJson,
  writeWhole,
} from '../records/folder.ts';
import type { RunOutcome } from '../run.ts';

const FOLDER = 'shrunk';
const FILE = 'shrunk.json';
const YAML_FILE = 'scenario.yaml';

/** `shrunk/shrunk.json` @internal */
export interface ShrunkFile {
  /** The folder of the simplest run, relative to that of the original run. */
  readonly run: string;
  /** How many faults the original run had, and how many of them are left. */
  readonly faults: { readonly before: number; readonly left: number };
  /** Whether the run was tried without each of the remaining faults, and did not fail. */
  readonly isMinimal: boolean;
  /** How often it failed, if the same run does not always end in the same way. */
  readonly repeated?: { readonly failed: number; readonly runs: number };
  /** How many tries each simpler form has passed, so that a later search can go on. */
  readonly passes?: Readonly<Record<string, number>>;
  /**
   * For a run on a fast clock: whether one try at normal speed failed too. Missing if no try was
   * conclusive.
   */
  readonly failsAtTrueSpeed?: boolean;
}

/** The simplest run, and what is known about it. */
export interface ShrunkOutcome extends RunOutcome {
  readonly shrunk: ShrunkFile;
  readonly scenario: Scenario;
}

/** The path of the simplest run's scenario in its human-readable form. */
export function locateShrunkScenario(original: string): string {
  return join(original, FOLDER, YAML_FILE);
}

/** The folder of the simplest run, or else that of the original one. */
export function findSimplestRun(original: string): string {
  return join(original, readShrunk(original)?.run ?? '');
}

/** Null if no search has had a result. */
export function readShrunk(original: string): ShrunkFile | null {
  const file = join(original, FOLDER, FILE);
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as ShrunkFile) : null;
}

/** The command that repeats the simplest run. */
export function formatShrunkCommand(
  original: string,
  store: StoreChoice,
  stopsOnViolation = false,
): string {
  return forFile.command(
    'run',
    ...formatChoice(store),
    ...['--scenario', forFile.path(locateShrunkScenario(original))],
    ...['--results', forFile.path(join(original, FOLDER))],
    ...(stopsOnViolation ? ['--stop-on-violation'] : []),
  );
}

/**
 * Moves the simplest run into the folder of the original one. It replaces the result of an earlier
 * search, but no run that the user has made there.
 */
export function saveShrunk(
  original: string,
  simplest: RunOutcome,
  scenario: Scenario,
  facts: Omit<ShrunkFile, 'run'>,
): ShrunkOutcome {
  const { seed, system } = simplest.run.config;
  const folder = join(original, FOLDER);
  makeFolders(folder);
  removeEarlierRun(original);
  const kept = makeFreeFolder(join(folder, basename(simplest.folder)));
  for (const name of readdirSync(simplest.folder))
    renameSync(join(simplest.folder, name), join(kept, name));
  rmdirSync(simplest.folder);
  const shrunk = { run: join(FOLDER, basename(kept)), ...facts };
  writeJson(
    join(folder, RUN_FILES.scenario),
    toScenarioFile({ ...scenario, run: { ...scenario.run, seed } }),
  );
  writeWhole(join(folder, YAML_FILE), formatScenario(scenario, system.nodeNames));
  // Written last, because readers treat the folder as complete once this file exists.
  writeJson(join(folder, FILE), shrunk);
  return { ...simplest, folder: kept, shrunk, scenario };
}

/** Keeps the earlier run if another process may still write its report and print its path. */
function removeEarlierRun(original: string): void {
  const earlier = readShrunk(original);
  if (earlier === null) return;
  const folder = join(original, earlier.run);
  // The file may come from somebody else, and must not lead to another folder.
  if (dirname(folder) !== join(original, FOLDER)) return;
  if (!existsSync(join(folder, RUN_FILES.run))) return;
  const { harness } = readRunFile(folder);
  if (harness !== undefined && harness.pid !== process.pid && isRunning(harness)) return;
  rmSync(folder, { recursive: true, force: true });
}
