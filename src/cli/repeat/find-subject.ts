/** Finds the failure that the argument of `repeat` names, and the store to run it on. */

import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { forReader, restateCommand } from '../../base/command-line.ts';
import { parseDurationMs } from '../../base/duration.ts';
import { UsageError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import type { StoreSource } from '../../contract/store-choice.ts';
import type { System } from '../../contract/system.ts';
import { toScenarioFile } from '../../nemesis/scenario/file-schema.ts';
import { findBug, findNamedBug, listSymptoms } from '../../nightly/bugs/identity.ts';
import { makeFileReproducer, restoreClaim } from '../../nightly/bugs/reproducers.ts';
import { DEFAULT_CLAIM } from '../../nightly/claims/claim.ts';
import { toRunOptions } from '../../nightly/claims/claim-runs.ts';
import { Lineage } from '../../nightly/ledger/lineage.ts';
import {
  type PastNights,
  readAllPastNights,
  readPastNights,
} from '../../nightly/ledger/past-nights.ts';
import { readNightFolder, type StoredNight } from '../../nightly/night-folder.ts';
import type { Bug } from '../../nightly/records.ts';
import {
  describeBug,
  describeRun,
  type RepeatSubject,
  withOwnScenario,
} from '../../nightly/repeat/subject.ts';
import { locateStore } from '../../nightly/store-identity.ts';
import { planRun } from '../../run/plan/plan.ts';
import { RUN_FILES, readRunFile, readVerdictFile } from '../../run/records/folder.ts';
import { findRun } from '../../run/records/list.ts';
import { hasPlantedBug } from '../../run/records/planted-bug.ts';
import type { RunFile } from '../../run/records/results.ts';
import { findLocalDefinition } from '../../systems/find-definition.ts';
import { bundledSystem, findBundledStore } from '../../systems/index.ts';
import { loadSource } from '../../user-stores/load-source.ts';
import {
  type ClaimedStore,
  isBundled,
  readStore,
  readVersion,
  type StoreFlags,
} from '../nightly/store.ts';
import { announce, readStoredTarget } from '../run/stored-target.ts';

/** The argument names no failure, whichever commit is checked out. */
export class NoSuchFailure extends UsageError {}

/** A failure, and the store as it is now. */
export interface FoundSubject {
  readonly subject: RepeatSubject;
  readonly store: ClaimedStore;
  readonly source: StoreSource;
  /** The store in the runtime in which it failed. */
  readonly system: System;
  /**
   * The folder of the night or run that gets the new measurements. A night may have begun
   * meanwhile.
   */
  readonly findFolder: () => string;
}

/**
 * @param name of a bug, or the folder, id or seed of a run
 * @throws NoSuchFailure if there is neither
 * @throws UsageError if the store cannot be loaded
 */
export async function findSubject(
  name: string,
  flags: StoreFlags,
  results: string,
): Promise<FoundSubject> {
  const folder = name.replace(/[/\\]report\.html$/, '');
  if (existsSync(join(folder, RUN_FILES.run))) return await findInRun(folder, flags);
  const bugName = name.trim().toLowerCase();
  const stores = readAllPastNights(results);
  const owner = stores.findLast(({ ledger }) => findNamedBug(ledger.bugs, bugName))?.last;
  if (!owner) {
    const names = stores.flatMap(({ ledger }) => ledger.bugs.map((bug) => bug.name));
    return await findInRun(findNamedRun(name, results, names), flags);
  }
  const findIn = (store: ClaimedStore) => {
    const pastNights = readPastNights(results, store);
    const bug = findNamedBug(pastNights.ledger.bugs, bugName);
    return bug && findInBug(bug, pastNights, store);
  };
  const store = await readStore(flags);
  const stored = hasChosen(flags) ? null : chooseStoreOf(owner);
  const found =
    (await findIn(store)) ?? (stored && (await findIn(await readNamedStore(stored, flags))));
  if (found) return found;
  throw new UsageError(
    `${bugName} is a bug of the store '${owner.night.system}' in ${owner.folder}. Name that store with --system or --node, as for that night: ${restateCommand(owner.night.command)}`,
  );
}

/**
 * Gives a failure the scenario of `--scenario`, with the settings under which it has shown.
 *
 * @throws UsageError if that scenario cannot run
 */
export function useScenario(found: FoundSubject, file: string | undefined): FoundSubject {
  const { subject, store, system } = found;
  const origin = subject.evidence.reproducers.find(({ cluster }) => cluster === system.cluster);
  if (file === undefined || origin === undefined) return found;
  const claim = restoreClaim(store.claims, origin) ?? DEFAULT_CLAIM;
  // The scenario of a single run has its settings.
  const settings = Object(origin.file).run?.settings ?? claim.settings;
  const { faults: _, ...options } = toRunOptions(claim);
  const { scenario } = planRun({ ...options, settings, scenario: file, seed: 1, system });
  const own = makeFileReproducer(toScenarioFile(scenario), 'own', origin);
  return { ...found, subject: withOwnScenario(subject, own) };
}

async function findInBug(
  bug: Bug,
  { ledger, last }: PastNights,
  store: ClaimedStore,
): Promise<FoundSubject> {
  const isInDocker =
    isBundled(store) && bug.reproducers.every(({ cluster }) => cluster === 'docker');
  const system = isInDocker ? bundledSystem('docker') : store.system;
  const lineage = new Lineage(ledger, await readVersion(store), store.findAncestry);
  const subject = describeBug(bug, ledger, lineage);
  const folder = last?.folder ?? '';
  const findFolder = () => readPastNights(dirname(folder), store).last?.folder ?? folder;
  return {
    subject,
    store,
    system,
    findFolder,
    source: { definition: store.definition, node: store.node },
  };
}

async function findInRun(folder: string, flags: StoreFlags): Promise<FoundSubject> {
  const run = readRunFile(folder);
  const verdict = readVerdictFile(folder);
  if (verdict?.verdict !== 'violation') {
    throw new NoSuchFailure(
      `${folder} has no violation. To repeat that run, use: ${restateCommand(run.command)}`,
    );
  }
  if (hasPlantedBug(run)) {
    throw new NoSuchFailure(
      `${folder} shows the bug that the self-check plants in its own clients, not a bug in the store. To list the real bugs, run: ${forReader.command('bugs')}`,
    );
  }
  const isChosen = hasChosen(flags) || isStoreHere(run);
  const store = isChosen
    ? await readStore(flags)
    : await readNamedStore(readStoredTarget(run), flags);
  const night = readNightFolder(dirname(folder));
  const line = night?.failures.find(
    (failure) => failure.verdict === 'violation' && failure.run === basename(folder),
  );
  if (line !== undefined) {
    const pastNights = readPastNights(resolve(folder, '../..'), store);
    const [bug] = listSymptoms(line).map((found) => findBug(pastNights.ledger.bugs, line, found));
    if (bug !== undefined) return await findInBug(bug, pastNights, store);
  }
  const source = {
    definition: store.definition,
    node: store.node,
    program: describeProgram(folder, run),
  };
  const system =
    (isBundled(store) && findBundledStore(run.config)) || (await loadSource(source, flags.engine));
  return {
    subject: describeRun(folder, run, verdict, await readVersion({ ...store, system })),
    store,
    source,
    system,
    findFolder: () => folder,
  };
}

/**
 * What the flags of a run chose for its program. A number of nodes from its seed is in its
 * scenario.
 */
function describeProgram(folder: string, run: RunFile): NonNullable<StoreSource['program']> {
  const { workload, nodes } = run.config;
  const needs = Object(Object(new YamlFile(join(folder, RUN_FILES.scenario)).value).run);
  const { latency } = run.store ?? {};
  return {
    workload,
    nodes: 'nodes' in needs ? undefined : nodes.length,
    latencyMs: latency === undefined ? undefined : parseDurationMs(latency, '--latency'),
  };
}

/** @throws NoSuchFailure that suggests one of these bugs */
export function findNamedRun(name: string, results: string, bugs: readonly string[]): string {
  try {
    return findRun(name, results);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const help =
      bugs.length === 0
        ? ' No night there has found a bug. If the nights are elsewhere, pass --results.'
        : `${suggest(name, bugs)} Its nights have found ${bugs.join(', ')}.`;
    throw new NoSuchFailure(
      `there is no bug or run '${name}' in '${forReader.path(results)}'.${help}`,
    );
  }
}

/** The store that a night names; null if it is not on this machine. */
function chooseStoreOf(stored: StoredNight): StoreFlags | null {
  if (stored.night.node !== undefined) return { node: stored.night.node };
  const file = locateStore(stored);
  if (file === undefined) return null;
  return file === null ? {} : { system: relative('', file) };
}

async function readNamedStore(
  { system, node }: StoreFlags,
  { engine }: StoreFlags,
): Promise<ClaimedStore> {
  announce({ system, node });
  return await readStore({ system, node, engine }, true);
}

function isStoreHere({ config }: RunFile): boolean {
  if (findBundledStore(config) !== null) return false;
  const file = findLocalDefinition();
  return file !== null && Object(new YamlFile(file).text).name === config.system.name;
}

function hasChosen({ system, node }: StoreFlags): boolean {
  return system !== undefined || node !== undefined;
}
