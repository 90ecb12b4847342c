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

function rowOf([name, offer]: (typeof OFFERS)[number]): string {
  const faults = possibleFaults({ name, ...offer });
  const lists = [offer.abilities, offer.evidence, faults].map((list) => [...list].join(', '));
  return `| ${[name, ...lists].join(' | ')} |\n`;
}

test('ARCHITECTURE.md shows what each system offers, and which faults follow; vitest -u updates it', async () => {
  const path = join(packageFolder(), 'ARCHITECTURE.md');
  const text = readFileSync(path, 'utf8');
  expect(text).toMatch(ROWS);
  const updated = text.replace(ROWS, () => OFFERS.map(rowOf).join(''));
  await expect(updated).toMatchFileSnapshot(path);
});
