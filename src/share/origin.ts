/** Reads what the results know about a failed run: its simplest form, its release and its rate. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { messageOf, UsageError } from '../base/errors.ts';
import { toScenarioFile } from '../nemesis/scenario/file-schema.ts';
import { formatScenario } from '../nemesis/scenario/write-scenario.ts';
import { Lineage } from '../nightly/ledger/lineage.ts';
import { readNightFolder, readRepeats } from '../nightly/night-folder.ts';
import type { Bug, Ledger } from '../nightly/records.ts';
import { describeBug, describeRun } from '../nightly/repeat/subject.ts';
import { RUN_FILES, readRunFile, readVerdictFile } from '../run/records/folder.ts';
import type { RunFile } from '../run/records/results.ts';
import { readPlayedScenario } from '../run/shrink/played/read-failure.ts';
import { locateShrunkScenario, type ShrunkFile } from '../run/shrink/shrunk-folder.ts';
import type { Project } from '../runtimes/containers/project/read-project.ts';

const SHRUNK_FILE = 'shrunk/shrunk.json';

/** What was tested, as far as the run or its night has recorded it. */
export interface Release {
  readonly images: readonly string[];
  readonly commit?: string | null | undefined;
  readonly version?: string | undefined;
}

/** How often a failure has shown in runs of one kind. */
export interface SharedRate {
  readonly of: 'attached' | 'other' | 'usual';
  readonly failed: number;
  readonly runs: number;
  readonly version?: string;
}

/** A bug, and the ledger that has its counts. */
export interface CountedBug {
  readonly bug: Bug;
  readonly ledger: Ledger;
}

/** The run that a report is about. */
export interface SharedRun {
  /**
   * The folder of the run that failed first, and that of its simplest form. They may be the same.
   */
  readonly original: string;
  readonly folder: string;
  readonly run: RunFile;
  /** The file that the receiver gets. */
  readonly scenario: { readonly name: string; readonly text: string };
  readonly release: Release;
  readonly rates: readonly SharedRate[];
  /** Whether a search has tried all simpler forms of its scenario. */
  readonly isMinimal: boolean;
  readonly failsAtTrueSpeed: ShrunkFile['failsAtTrueSpeed'];
}

/** Whether a folder has all records of a run. A night may keep only the page. */
export function hasRecords(folder: string): boolean {
  const { run, scenario, verdict, history } = RUN_FILES;
  return [run, scenario, verdict, history].every((name) => existsSync(join(folder, name)));
}

/** The folder of the run that was shrunk to this one, or else this one. */
export function findOriginal(folder: string): string {
  const above = resolve(folder, '../..');
  const shrunk = readJson<ShrunkFile>(join(above, SHRUNK_FILE));
  return shrunk && resolve(above, shrunk.run) === resolve(folder) ? above : resolve(folder);
}

/**
 * Chooses the simplest form of a failed run, and reads what is known about it.
 *
 * @throws UsageError if its records are gone or damaged
 */
export function readOrigin(original: string, counted: CountedBug | null): SharedRun {
  const stored = readJson<ShrunkFile>(join(original, SHRUNK_FILE));
  const shrunk = stored && hasRecords(join(original, stored.run)) ? stored : null;
  const folder = join(original, shrunk?.run ?? '');
  const run = readRunFile(folder);
  if (!hasRecords(folder)) {
    throw new UsageError(
      `${folder} is missing some of its records. To repeat the run, use: ${run.command}`,
    );
  }
  const { commit, version } = readNightFolder(dirname(original))?.night ?? {};
  const played = readPlayedScenario(folder);
  const attached = played
    ? toScenarioFile(played)
    : readJson(join(original, shrunk ? 'shrunk' : '', RUN_FILES.scenario));
  const rates = readRates(original, counted, attached);
  const isMeasured = rates.some(({ of }) => of === 'attached');
  return {
    original,
    folder,
    run,
    scenario: played
      ? { name: 'scenario.yaml', text: formatScenario(played, run.config.system.nodeNames) }
      : readStoredScenario(original, folder),
    release: { images: readImages(folder, run), commit, version },
    isMinimal: shrunk?.isMinimal === true,
    failsAtTrueSpeed: shrunk?.failsAtTrueSpeed,
    // A search picks the scenario that did best, so later runs are the better measure.
    rates:
      shrunk?.repeated && !isMeasured ? [{ of: 'attached', ...shrunk.repeated }, ...rates] : rates,
  };
}

function readStoredScenario(original: string, folder: string): SharedRun['scenario'] {
  const short = locateShrunkScenario(original);
  const file = folder !== original && existsSync(short) ? short : join(folder, RUN_FILES.scenario);
  return { name: basename(file), text: readFileSync(file, 'utf8') };
}

function readImages(folder: string, { config }: RunFile): readonly string[] {
  const services = readJson<Project>(join(folder, 'docker/compose.json'))?.services;
  return [...new Set(config.system.nodeNames?.flatMap((name) => services?.[name]?.image ?? []))];
}

function readRates(
  original: string,
  counted: CountedBug | null,
  attached: unknown,
): readonly SharedRate[] {
  const {
    reproducers = [],
    samples = [],
    badVersions = [],
  } = readEvidence(original, counted) ?? {};
  const rates = new Map<string, SharedRate>();
  for (const { reproducer, version, runs, failed } of samples) {
    const known = reproducers.find(({ id }) => id === reproducer);
    // Passes of a version that may have the fix say nothing about the rate.
    const isOtherVersion = badVersions.length > 0 && !badVersions.includes(version);
    if (known === undefined || runs === 0 || isOtherVersion) continue;
    const of =
      known.file === undefined
        ? 'usual'
        : isSameScenario(known.file, attached)
          ? 'attached'
          : 'other';
    const key = `${of} ${version}`;
    const sum = rates.get(key) ?? { runs: 0, failed: 0 };
    rates.set(key, { of, version, runs: sum.runs + runs, failed: sum.failed + failed });
  }
  return [...rates.values()].sort((a, b) => a.of.localeCompare(b.of));
}

/** Each search writes its own rate into `about`. */
function isSameScenario(a: unknown, b: unknown): boolean {
  const dropWords = (file: unknown) => Object.assign({}, file, { name: '', about: '' });
  return isDeepStrictEqual(dropWords(a), dropWords(b));
}

function readEvidence(original: string, counted: CountedBug | null) {
  const night = counted?.ledger.nights.find(({ name }) => name === basename(dirname(original)));
  if (counted && night) {
    const { bug, ledger } = counted;
    const { evidence } = describeBug(bug, ledger, new Lineage(ledger, night));
    return { ...evidence, badVersions: [night.version] };
  }
  const verdict = readRepeats(original).length > 0 ? readVerdictFile(original) : null;
  return (
    verdict &&
    describeRun(original, readRunFile(original), verdict, { version: '', commit: null }).evidence
  );
}

function readJson<T>(file: string): T | null {
  try {
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : null;
  } catch (error) {
    throw new UsageError(`cannot read ${file}: ${messageOf(error)}`);
  }
}
