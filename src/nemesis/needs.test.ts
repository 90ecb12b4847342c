import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../base/package-folder.ts';
import type { System } from '../contract/system.ts';
import { bundledSystem } from '../systems/index.ts';
import { OPTIONAL_MESSAGES } from '../user-stores/common/definition.ts';
import { listClientCapabilities } from '../user-stores/common/system.ts';
import { CONTAINER_CAPABILITIES } from '../user-stores/compose/index.ts';
import { listProgramCapabilities } from '../user-stores/programs/program-system.ts';
import { faultKinds } from './kinds.ts';
import { possibleFaults } from './needs.ts';

const PROGRAM = { tellsLeader: false, transfersLeadership: false, usesLinks: true, hasDisk: true };

type Offer = Pick<System, 'abilities' | 'evidence'>;

const PLAIN_CLIENT = listClientCapabilities({}, CONTAINER_CAPABILITIES);
const FULL_CLIENT = listClientCapabilities(
  Object.fromEntries(OPTIONAL_MESSAGES.map((name) => [name, true])),
  CONTAINER_CAPABILITIES,
);
const FULL_PROGRAM = { ...PROGRAM, tellsLeader: true, transfersLeadership: true };

const OFFERS: readonly (readonly [string, Offer])[] = [
  ['the bundled store in the simulator', bundledSystem('sim')],
  ['the bundled store in containers', bundledSystem('docker')],
  ['your own store', PLAIN_CLIENT],
  ['… whose client has `leads`', listClientCapabilities({ leads: true }, CONTAINER_CAPABILITIES)],
  [
    '… and also `lead`',
    listClientCapabilities({ leads: true, lead: true }, CONTAINER_CAPABILITIES),
  ],
  ['… and everything else', FULL_CLIENT],
  ['a program as processes', listProgramCapabilities(false, PROGRAM)],
  ['a program in the simulator', listProgramCapabilities(true, PROGRAM)],
  ['… that answers `leads` and `lead`', listProgramCapabilities(true, FULL_PROGRAM)],
];

/**
 * The columns of the table of faults: a system without its optional functions, and with all of
 * them.
 */
const COLUMNS: readonly (readonly [plain: Offer, full?: Offer])[] = [
  [PLAIN_CLIENT, FULL_CLIENT],
  [listProgramCapabilities(false, PROGRAM), listProgramCapabilities(false, FULL_PROGRAM)],
  [listProgramCapabilities(true, PROGRAM), listProgramCapabilities(true, FULL_PROGRAM)],
  [bundledSystem('sim')],
  [bundledSystem('docker')],
];

/** The rows below the header. */
const ROWS = /(?<=\n\| (?:system|fault) \|.*\n\|-.*\n)(\|.*\n)+/;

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

test('the reference shows which faults work where; vitest -u updates it', async () => {
  const rows = faultKinds.flatMap((kind) => {
    const supports = (offer: Offer) => possibleFaults({ name: '', ...offer }).includes(kind);
    const cells = COLUMNS.map(([plain, full = plain]) => {
      if (supports(plain)) return 'yes';
      return supports(full) ? 'optional' : '';
    });
    return cells.some(Boolean) ? [[`\`${kind}\``, ...cells]] : [];
  });
  await expectTable('docs/reference/faults.md', rows);
});
