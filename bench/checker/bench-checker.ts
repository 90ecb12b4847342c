import { join } from 'node:path';
import { NOT_RUN, Publisher } from '../page.ts';
import { type Case, cases } from './cases.ts';
import { compare, DECIDING_INTRO, decidingTable, type Row } from './deciding.ts';
import { GROWTH_INTRO, growthTable, measureGrowth } from './growth/growth.ts';
import {
  introduceOrdinary,
  LIBRARY_INTRO,
  measureLibrary,
  measureOrdinary,
  ordinaryTable,
} from './ordinary/ordinary.ts';
import { Porcupine } from './porcupine.ts';
import { install } from './processes.ts';
import { COMMAND_INTRO, commandTable, measureCommands } from './whole-process.ts';

const OPERATIONS = [1_000, 100_000, 1_000_000];
const ORDINARY_OPERATIONS = { quick: 20_000, usual: 200_000 };

/** The flags of `bench checker`. */
interface CheckerOptions {
  /** Leaves out the longest histories, and writes no page. */
  readonly quick?: boolean | undefined;
  /** Adds ten million operations. */
  readonly full?: boolean | undefined;
  /** Measures only the rows of the last table whose names contain this, and writes no page. */
  readonly only?: string | undefined;
}

/** Measures the checker and, if Go is installed, Porcupine on the same histories. */
export async function benchChecker(
  root: string,
  folder: string,
  { quick = false, full = false, only }: CheckerOptions,
): Promise<void> {
  const publisher = quick || only !== undefined ? null : await Publisher.begin(root);
  const porcupine = Porcupine.build(join(root, 'bench', 'porcupine'), folder);
  if (only !== undefined) {
    process.stdout.write(`${growthTable(measureGrowth(folder, porcupine, only))}\n`);
    return;
  }
  const sections: string[] = [];
  const addSection = (title: string, intro: string, table: string) => {
    sections.push(`## ${title}`, intro, table);
    process.stdout.write(`${table}\n\n`);
  };

  const sizes = quick ? OPERATIONS.slice(0, -1) : OPERATIONS;
  const installed = install(root, join(folder, 'project'));
  const commands = measureCommands(installed, porcupine, sizes);
  addSection('The whole command', COMMAND_INTRO, commandTable(commands));

  const operations = ORDINARY_OPERATIONS[quick ? 'quick' : 'usual'];
  const ordinary = measureOrdinary(installed, porcupine, operations);
  addSection('Ordinary histories', introduceOrdinary(operations), ordinaryTable(ordinary));
  const library = await measureLibrary(installed, porcupine, operations);
  addSection('The library', LIBRARY_INTRO, ordinaryTable(library));

  const isIn = ({ when }: Case) => when === 'always' || (when === 'not quick' ? !quick : full);
  const rows: Row[] = [];
  for (const testCase of cases().filter(isIn))
    rows.push(...(await compare(testCase, porcupine, folder)));
  addSection('Deciding alone', DECIDING_INTRO, decidingTable(rows));
  if (publisher === null) return;

  const growth = measureGrowth(folder, porcupine);
  addSection('Long histories, unknown outcomes and own models', GROWTH_INTRO, growthTable(growth));
  const page = await publisher.writePage({
    name: 'checker',
    title: 'How fast is the checker?',
    command: `npm run bench -- checker${full ? ' --full' : ''}`,
    other:
      porcupine === null
        ? `Porcupine: ${NOT_RUN}, because Go could not build it`
        : `Porcupine ${porcupine.version} in the same run (${porcupine.goVersion})`,
    intro: 'A ratio above 1 means that\nsplitbrain was that many times faster.',
    body: sections.join('\n\n'),
    data: { commands, ordinary, library, rows, growth },
  });
  process.stdout.write(`${page}\n`);
}
