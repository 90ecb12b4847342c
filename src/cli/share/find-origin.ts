/**
 * Finds the failed run that the argument of `share` names, and its store. It loads none of the
 * store's code.
 */

import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { forReader, splitWords } from '../../base/command-line.ts';
import { UsageError } from '../../base/errors.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import { findBug, findNamedBug, listSymptoms } from '../../nightly/bugs/identity.ts';
import { readAllPastNights } from '../../nightly/ledger/past-nights.ts';
import { readNightFolder } from '../../nightly/night-folder.ts';
import { isNightOfProgram, locateStore } from '../../nightly/store-identity.ts';
import { RUN_FILES, readRunFile, readVerdictFile } from '../../run/records/folder.ts';
import { hasPlantedBug } from '../../run/records/planted-bug.ts';
import {
  type CountedBug,
  findOriginal,
  hasRecords,
  readOrigin,
  type SharedRun,
} from '../../share/origin.ts';
import type { StoreLocation } from '../../share/store/list-store.ts';
import {
  definitionFile,
  findDefinitionIn,
  findLocalDefinition,
  isFile,
  listFoldersUpward,
} from '../../systems/find-definition.ts';
import { findBundledStore } from '../../systems/index.ts';
import type { StoreFlags } from '../nightly/store.ts';
import { findNamedRun } from '../repeat/find-subject.ts';

/** A failed run, and the name of its bug if the user gave that. */
export type NamedOrigin = SharedRun & { readonly bug?: string };

/**
 * Finds the run to report.
 *
 * @param name of a bug, or the folder, id or seed of a run
 * @throws UsageError if there is neither, or no records of a violation
 */
export function findOrigin(name: string, flags: StoreFlags, results: string): NamedOrigin {
  const folder = name.replace(/[/\\]report\.html$/, '');
  if (existsSync(join(folder, RUN_FILES.run))) return findInRun(folder);
  const wanted = flags.system === undefined ? undefined : readName(definitionFile(flags.system));
  const stores = readAllPastNights(results).filter(
    ({ last }) => wanted === undefined || last?.night.system === wanted,
  );
  const bugs = stores.flatMap(({ ledger, last }) => {
    const bug = findNamedBug(ledger.bugs, name.trim().toLowerCase());
    return bug === undefined ? [] : { bug, ledger, last, night: last?.night };
  });
  const [counted, other] = bugs.filter(
    ({ last }) =>
      bugs.length === 1 || flags.node === undefined || (last && isNightOfProgram(flags.node, last)),
  );
  if (other !== undefined) {
    throw new UsageError(
      `several stores in '${results}' have a bug ${name}. Choose one with --system or --node, or name the folder of a run.`,
    );
  }
  if (counted !== undefined) return findInBug(counted, results);
  return findInRun(
    findNamedRun(
      name,
      results,
      stores.flatMap(({ ledger }) => ledger.bugs.map((bug) => bug.name)),
    ),
  );
}

function findInBug(counted: CountedBug, results: string): NamedOrigin {
  const { name, simplest, examples } = counted.bug;
  const runs = [simplest?.run, ...examples.map(({ night, run }) => run && join(night, run))];
  const folder = runs.flatMap((run) => (run ? join(results, run) : [])).find(hasRecords);
  if (folder !== undefined) return { ...readOrigin(findOriginal(folder), counted), bug: name };
  const repeat = forReader.command('repeat', name, '--results', forReader.path(results));
  throw new UsageError(
    `no run of ${name} still has its records. Create a new run with this command, and share that: ${repeat}`,
  );
}

function findInRun(folder: string): SharedRun {
  const run = readRunFile(folder);
  if (readVerdictFile(folder)?.verdict !== 'violation') {
    throw new UsageError(`${folder} has no violation. Only runs that failed can be shared.`);
  }
  if (hasPlantedBug(run)) {
    throw new UsageError(
      `${folder} shows the bug that the self-check plants in its own clients, not a bug in the store.`,
    );
  }
  const original = findOriginal(folder);
  return readOrigin(original, findBugOf(original));
}

/** Null unless a night has made this run. */
function findBugOf(folder: string): CountedBug | null {
  const night = dirname(folder);
  const line = readNightFolder(night)?.failures.find(({ run }) => run === basename(folder));
  if (line === undefined) return null;
  const { ledger } =
    readAllPastNights(dirname(night)).find((store) =>
      store.ledger.nights.some(({ name }) => name === basename(night)),
    ) ?? {};
  const [bug] = listSymptoms(line).map((found) => findBug(ledger?.bugs ?? [], line, found));
  return bug && ledger ? { bug, ledger } : null;
}

/**
 * Finds the store of a run. Its path may count from a folder above the current one, or above the
 * run.
 *
 * @throws UsageError if the store is not on this machine, or the flags name another one
 */
export function findStore({ run, original }: SharedRun, flags: StoreFlags): StoreLocation {
  if (flags.node !== undefined && flags.system !== undefined)
    throw new UsageError('--node replaces --system. Remove one.');
  const { name } = run.config.system;
  if (flags.system !== undefined) {
    const file = resolve(definitionFile(flags.system));
    if (readName(file) === name) return { kind: 'definition', file };
    throw new UsageError(
      `--system: the run tested ${name}, but ${flags.system} describes another store.`,
    );
  }
  const chosen = run.store;
  const bases = [process.cwd(), original].flatMap(listFoldersUpward);
  const night = readNightFolder(dirname(original));
  const command = flags.node ?? chosen?.node ?? night?.night.node;
  if (command !== undefined) {
    const named = splitWords(command).filter((word) => /^[^-].*(\/|\.[a-z]+$)/.test(word));
    const folder = bases.find(
      (base) => named.length === 0 || named.some((word) => existsSync(resolve(base, word))),
    );
    if (folder !== undefined) return { kind: 'program', command, folder, latency: chosen?.latency };
    throw new UsageError(
      `cannot find the files of '${command}'. Change to the folder in which that command works, or pass --node.`,
    );
  }
  if (findBundledStore(run.config) !== null) return { kind: 'bundled' };
  const paths = bases.map((base) => resolve(base, chosen?.system ?? '.'));
  const isTested = (file: string | null | undefined) => file && readName(file) === name;
  const file =
    [
      night && locateStore(night),
      ...paths.map((path) => (isFile(path) ? path : findDefinitionIn(path))),
    ].find(isTested) ?? [findLocalDefinition()].find(isTested);
  if (file) return { kind: 'definition', file: resolve(file) };
  throw new UsageError(
    `cannot find the splitbrain.yaml of ${name}. Name its folder with --system.`,
  );
}

function readName(file: string): unknown {
  return Object(new YamlFile(file).text).name;
}
