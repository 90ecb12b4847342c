import { median } from '../checker/measure.ts';
import { table } from '../page.ts';
import { MUTANTS, OMISSIONS, RARE } from './catalogue/index.ts';
import { GROUPS, type Mutant } from './mutant.ts';
import type { SearchResult } from './search.ts';
import { FIRST_SEEDS, type Results } from './search-all.ts';

/** A bug with the searches for it. */
interface Row extends Pick<Mutant, 'id' | 'bug' | 'needs'> {
  readonly group: string;
  readonly searches: readonly SearchResult[];
}

/** Everything that the page shows, as data. */
export interface Matrix {
  readonly mutants: readonly Row[];
  readonly reach: Reach;
}

/** In how many of some runs a bug would have changed a decision of a server, by id. */
export interface Reach {
  readonly runs: number;
  readonly reached: Readonly<Record<string, number>>;
}

/** Arranges the results for the page: a row for each seeded bug. */
export function matrixOf(results: Results, reach: Reach): Matrix {
  const mutants = GROUPS.flatMap((group) =>
    MUTANTS[group].flatMap(({ id, bug, needs }) => {
      const searches = results.get(id);
      return searches === undefined ? [] : [{ id, group, bug, needs, searches }];
    }),
  );
  return { mutants, reach };
}

/** How many bugs were found, and how soon the rare ones. */
export function summaryOf({ mutants }: Matrix): string {
  const found = mutants.filter(isFound).length;
  const percent = mutants.length === 0 ? 0 : Math.round((100 * found) / mutants.length);
  const bugs = `${found} of ${mutants.length} bugs were found (${percent} %).`;
  const rare = mutants.filter(isRare).flatMap(({ searches }) => searches);
  if (rare.length === 0) return bugs;
  const hits = countHits(rare);
  const minutes = rare.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0) / 60;
  return (
    `${bugs} For the rare bugs, ${hits} of ${rare.length} searches succeeded, which is **${(hits / minutes).toFixed(1)} per minute ` +
    `of CPU time**. The median search took **${medianText(rare)} CPU seconds**.`
  );
}

/** Names what nobody searched for, because the time was up. */
function skippedText({ mutants }: Matrix): string {
  const searched = new Set(mutants.map(({ id }) => id));
  const all = Object.values(MUTANTS).flatMap((group) => group.map(({ id }) => id));
  const skipped = all.filter((id) => !searched.has(id));
  return skipped.length === 0 ? '' : ` There was no time for ${skipped.join(', ')}.`;
}

/** The page below its facts, in Markdown. */
export function formatBody(matrix: Matrix): string {
  const sections = [
    `${summaryOf(matrix)}${skippedText(matrix)}`,
    rarePart(matrix),
    commonPart(matrix),
    escapedPart(matrix),
    omittedPart(),
  ];
  return sections.join('\n\n');
}

function rarePart({ mutants }: Matrix): string {
  const rows = mutants.filter(isRare).map(({ id, bug, searches }) => {
    const hits = `${countHits(searches)} of ${searches.length}`;
    return [id, bug, evidenceOf(searches), hits, medianText(searches)];
  });
  return `## Rare bugs

These bugs need the most runs. Each gets up to ${FIRST_SEEDS.length} searches, with other seeds, within the benchmark's time.

${table(['id', 'bug', 'found by', 'found in', 'median CPU s'], rows)}`;
}

function commonPart({ mutants }: Matrix): string {
  const rows = mutants
    .filter((row) => isFound(row) && !isRare(row))
    .map(({ id, group, bug, searches }) => {
      return [id, group, bug, evidenceOf(searches), seedsOf(searches), medianText(searches)];
    });
  return `## Other bugs that were found

${table(['id', 'group', 'bug', 'found by', 'seeds', 'CPU s'], rows)}`;
}

function escapedPart({ mutants, reach }: Matrix): string {
  const rows = mutants
    .filter((row) => !isFound(row))
    .map(({ id, group, bug, needs, searches }) => {
      return [id, group, bug, needs, seedsOf(searches), reach.reached[id] ?? 'a setting'];
    });
  return `## Not found

The last column shows in how many of ${reach.runs} runs the bug would have changed a decision of a server. 0 means
that the conditions for it never occurred. Any other number means that they did, but without consequences.
A bug that is a setting, and no function, makes no decision that could be compared.

${table(['id', 'group', 'bug', 'a run needs', 'seeds', 'mattered in'], rows)}`;
}

function omittedPart(): string {
  const rows = OMISSIONS.map(({ id, bug, why }) => [id, bug, why]);
  return `## Left out

These bugs cannot be made by overriding one rule.

${table(['id', 'bug', 'why'], rows)}`;
}

function isRare({ id }: Row): boolean {
  return RARE.includes(id);
}

function isFound({ searches }: Row): boolean {
  return countHits(searches) > 0;
}

export function countHits(searches: readonly SearchResult[]): number {
  return searches.filter(({ found }) => found !== null).length;
}

function evidenceOf(searches: readonly SearchResult[]): string {
  return [...new Set(searches.flatMap(({ found }) => found?.evidence ?? []))].join(', ');
}

function seedsOf(searches: readonly SearchResult[]): number {
  return searches.reduce((sum, { seeds }) => sum + seeds, 0);
}

/** A search that found nothing counts as longer than all others. */
function medianText(searches: readonly SearchResult[]): string {
  const seconds = median(searches.map(({ found, cpuSeconds }) => (found ? cpuSeconds : Infinity)));
  return Number.isFinite(seconds) ? seconds.toFixed(1) : 'over the limit';
}
