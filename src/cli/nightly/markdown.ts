import { visible } from '../../../checker/core/history/visible.ts';
import { CLASSICS_CAPTION, countResults, describeResult } from '../../report/night/classics.ts';
import {
  arrangeGrid,
  describeCell,
  GRID_CAPTION,
  listCells,
  nameGrid,
} from '../../report/night/grid.ts';
import type { ClaimRow } from '../../report/night/night-page-data.ts';
import { listPromises, promiseIn, tallyText, wordState } from '../../report/night/tally.ts';
import { evidenceText, selfCheckLines } from './claims-table.ts';

/** The claims as a badge and a table, for the README of a store. */
export function claimsMarkdown({
  system,
  version,
  claims,
}: {
  readonly system: string;
  readonly version: string | null;
  readonly claims: readonly ClaimRow[];
}): string {
  return [
    badge(claims),
    '',
    claimsTable(system, claims),
    '',
    ...selfCheckLines(claims).flatMap((line) => [plainText(line), '']),
    ...claims.flatMap(gridLines),
    ...claims.flatMap(classicLines),
    `Tested with splitbrain${version === null ? '' : `: ${plainText(version)}`}`,
  ].join('\n');
}

export function claimsTable(system: string, claims: readonly ClaimRow[]): string {
  const rows = listPromises(claims).map(
    (claim) =>
      `| ${plainText(claim.name)} | ${wordState(claim)} | ${plainText(evidenceText(claim))} |`,
  );
  return [
    `| Is ${plainText(system)} ${promiseIn(claims)}? | | Tested |`,
    '|---|---|---|',
    ...rows,
  ].join('\n');
}

/** The single faults of a claim. A README could not follow links to reports, so it has none. */
function gridLines(claim: ClaimRow): readonly string[] {
  const { columns, rows } = arrangeGrid(listCells(claim, 'single'));
  if (rows.length === 0) return [];
  const line = (texts: readonly string[]) => `| ${texts.map(plainText).join(' | ')} |`;
  return [
    `**${plainText(nameGrid(claim))}.** ${GRID_CAPTION}`,
    '',
    line(['Fault', ...columns]),
    `|${'---|'.repeat(columns.length + 1)}`,
    ...rows.map(({ name, cells }) =>
      line([name, ...cells.map((cell) => (cell ? describeCell(cell) : ''))]),
    ),
    '',
  ];
}

function classicLines(claim: ClaimRow): readonly string[] {
  const rows = (claim.classics ?? []).map((classic) => {
    const { name, rounds, sources } = classic;
    const links = Object.entries(sources).map(([title, url]) => `[${plainText(title)}](${url})`);
    return `| ${name} | ${rounds} | ${plainText(describeResult(classic))} | ${links.join(', ')} |`;
  });
  const head = ['| Classic | Rounds | Result | Source |', '|---|---|---|---|'];
  const title = `**${plainText(claim.name)}.** ${countResults(claim)}. ${CLASSICS_CAPTION}`;
  return rows.length === 0 ? [] : [title, '', ...head, ...rows, ''];
}

function badge(claims: readonly ClaimRow[]): string {
  const promises = listPromises(claims);
  const isRefuted = promises.some(({ state }) => state === 'refuted');
  const isUpheld = promises.every(({ state }) => state === 'upheld');
  const color = isRefuted ? 'red' : isUpheld ? 'brightgreen' : 'lightgrey';
  const text = tallyText(claims);
  // In an address of shields.io, a dash separates the parts.
  const url = `https://img.shields.io/badge/${encodeURIComponent(promiseIn(claims))}-${encodeURIComponent(text)}-${color}`;
  return `![${promiseIn(claims)}: ${text}](${url})`;
}

/** Markdown that shows a text as it is, on one line. */
export function plainText(text: string): string {
  return visible(text.replaceAll(/\s+/g, ' ')).replaceAll(/[\\`*_{}[\]<>#|~&$]/g, '\\$&');
}
