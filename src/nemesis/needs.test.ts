import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../base/package-folder.ts';
import type { System } from '../contract/system.ts';
import { CONTAINER_CAPABILITIES } from '../systems/compose/index.ts';
import { bundledSystem } from '../systems/index.ts';
import { listProgramCapabilities } from '../systems/maelstrom/program-system.ts';
import { OPTIONAL_MESSAGES } from '../systems/own-store/definition.ts';
import { listClientCapabilities } from '../systems/own-store/system.ts';
import { possibleFaults } from './needs.ts';

const PROGRAM = { tellsLeader: false, transfersLeadership: false, usesLinks: true, hasDisk: true };

const OFFERS: readonly (readonly [string, Pick<System, 'abilities' | 'evidence'>])[] = [
  ['the bundled store in the simulator', bundledSystem('sim')],
  ['the bundled store in containers', bundledSystem('docker')],
  ['your own store', listClientCapabilities({}, CONTAINER_CAPABILITIES)],
  ['… whose client has `leads`', listClientCapabilities({ leads: true }, CONTAINER_CAPABILITIES)],
  [
    '… and also `lead`',
    listClientCapabilities({ leads: true, lead: true }, CONTAINER_CAPABILITIES),
  ],
  [
    '… and everything else',
    listClientCapabilities(
      Object.fromEntries(OPTIONAL_MESSAGES.map((one) => [one, true])),
      CONTAINER_CAPABILITIES,
    ),
  ],
  ['a program as processes', listProgramCapabilities(false, PROGRAM)],
  ['a program in the simulator', listProgramCapabilities(true, PROGRAM)],
  [
    '… that answers `leads` and `lead`',
    listProgramCapabilities(true, { ...PROGRAM, tellsLeader: true, transfersLeadership: true }),
  ],
];

/** The rows below the header. */
const ROWS = /(?<=\n\| system \|.*\n\|-.*\n)(\|.*\n)+/;

async function expectTable(document: string, rows: readonly (readonly string[])[]): Promise<void> {
  const path = join(packageFolder(), document);
  const text = readFileSync(path, 'utf8');
  expect(text).toMatch(ROWS);
  const updated = text.replace(ROWS, () => rows.map((row) => `| ${row.join(' | ')} |\n`).join(''));
  await expect(updated).toMatchFileSnapshot(path);
}

test('the README of systems shows what each one offers; vitest -u updates it', async () => {
  const rows = OFFERS.map(([name, { abilities, evidence }]) => [
    name,
    [...abilities].join(', '),
    [...evidence].join(', '),
  ]);
  await expectTable('src/systems/README.md', rows);
});

test('the guide to faults shows those of each system; vitest -u updates it', async () => {
  const rows = OFFERS.map(([name, offer]) => [
    name,
    [...possibleFaults({ name, ...offer })].join(', '),
  ]);
  await expectTable('docs/choose-faults.md', rows);
});
