import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execaNode } from 'execa';
import { GITHUB_BUDGET_MINUTES } from '../../src/cli/init/workflow-text.ts';
import { nameCell, placeClassic } from '../../src/contract/tried.ts';
import { listClassics } from '../../src/nemesis/classics/library.ts';
import { readNightFolders, type StoredNight } from '../../src/nightly/night-folder.ts';
import { runsIn } from '../../src/nightly/tally.ts';
import { findFirstViolationNs } from '../../src/run/findings/check-summary.ts';
import { formatSymptom } from '../../src/run/findings/symptom.ts';
import { readVerdictFile } from '../../src/run/records/folder.ts';
import { copyExample } from '../copy-example.ts';
import type { DefaultNight, NightStore } from './bugs.ts';

/** Raise it when nights choose their faults in a new way. The record then drops the older nights. */
export const NIGHT_DESIGN = 5;

/** One night with the options of the generated workflow. */
export interface TrackedNight extends NightStore {
  /** Counts the nights on this store, from 1. */
  readonly number: number;
  /** The nights on one store all have the same. */
  readonly design: number;
  readonly runs: number;
  readonly errors: number;
  readonly lengthS: number;
  /** Those that the store's claims do not expect. */
  readonly violations: readonly NightViolation[];
}

export interface NightViolation {
  /** When the night reported it, in seconds after its start. */
  readonly foundS: number;
  readonly symptom: string;
  /** The keys of its findings. */
  readonly findings: readonly string[];
  /** The kinds of fault and the crash points that came before it. */
  readonly after: readonly string[];
  /** The classic in which its run failed. Missing if that was any other chain. */
  readonly classic?: string | undefined;
  readonly sentence: string;
}

/** No night makes this many runs, so no two share a seed. */
const SEEDS_PER_NIGHT = 100_000;
const LOOK_MS = 2_000;

export function isSameStore(a: NightStore, b: NightStore): boolean {
  return a.system === b.system && a.version === b.version;
}

/** Whether a violation looks like the bug that this night is to find. */
export function showsBug(night: DefaultNight, violation: NightViolation): boolean {
  const { signs, after, notAfter } = night;
  const follows = (part: string) => violation.after.some((event) => event.includes(part));
  if (after !== undefined && !follows(after)) return false;
  if (notAfter !== undefined && follows(notAfter)) return false;
  return [violation.symptom, ...violation.findings].some((name) => signs.test(name));
}

/**
 * Runs `splitbrain nightly` as a user would, and interrupts it once all wanted bugs have shown.
 *
 * @throws Error if the night did not start
 */
export async function runNight(
  root: string,
  folder: string,
  wanted: readonly [DefaultNight, ...DefaultNight[]],
  number: number,
): Promise<TrackedNight> {
  const [store] = wanted;
  const results = mkdtempSync(join(folder, 'night-'));
  const system =
    store.version === undefined
      ? store.system
      : copyExample(join(root, store.system), join(results, 'system'), store.version);
  const options = ['--system', system, '--seed', `${number * SEEDS_PER_NIGHT}`, '--quiet'];
  options.push('--budget', `${GITHUB_BUDGET_MINUTES}m`);
  const command = execaNode('bin/splitbrain.js', ['nightly', ...options, '--results', results], {
    cwd: root,
    reject: false,
  });
  const look = () => listViolations(readNightFolders(results)[0]);
  while ((await Promise.race([command, sleep(LOOK_MS)])) === undefined) {
    const violations = look();
    if (!wanted.every((bug) => violations.some((violation) => showsBug(bug, violation)))) continue;
    command.kill('SIGINT');
    break;
  }
  const { stderr } = await command;
  const [stored] = readNightFolders(results);
  if (stored === undefined) throw new Error(stderr);
  const { tallies } = stored.night;
  return {
    system: store.system,
    version: store.version,
    number,
    design: NIGHT_DESIGN,
    runs: tallies.reduce((sum, tally) => sum + runsIn(tally), 0),
    errors: tallies.reduce((sum, { runs }) => sum + runs.error, 0),
    lengthS: Math.round(stored.night.spentMs / 1_000),
    violations: look(),
  };
}

/** The first violation of each sort. */
export function listViolations(stored: StoredNight | undefined): NightViolation[] {
  if (stored === undefined) return [];
  const startMs = Date.parse(stored.night.startedAt);
  const first = new Map<string, NightViolation>();
  for (const { verdict, facts, scenario, sentence, at, run, cells } of stored.failures) {
    // After an error, a night also lists the expected violations of that seed, as inconclusive.
    if (verdict !== 'violation' || facts === undefined) continue;
    // A bug's scenario shows that bug again, and its folder with the crash points may be gone.
    if (scenario !== undefined) continue;
    const { findings, faults } = facts;
    const symptom = formatSymptom(facts.symptom);
    const foundS = Math.round((Date.parse(at) - startMs) / 1_000);
    const points = run === null ? [] : listStruckPoints(join(stored.folder, run));
    const after = [...faults, ...points];
    const isBlamed = ({ name }: { readonly name: string }) =>
      nameCell(placeClassic(name)) === cells?.[0];
    const classic = listClassics().find(isBlamed)?.name;
    const sort = `${symptom} ${findings} ${after}`;
    if (!first.has(sort)) first.set(sort, { foundS, symptom, findings, after, classic, sentence });
  }
  return [...first.values()];
}

function listStruckPoints(run: string): string[] {
  const file = readVerdictFile(run);
  if (!file) return [];
  const failedNs = findFirstViolationNs(file) ?? Infinity;
  const hits = [...file.faults, ...file.faults.flatMap(({ strikes = [] }) => strikes)];
  const early = hits.filter(({ startNs }) => startNs !== null && startNs < failedNs);
  return [...new Set(early.flatMap(({ point }) => point ?? []))];
}
