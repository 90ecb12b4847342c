import { existsSync, realpathSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { UsageError } from '../base/errors.ts';
import { packageFolder } from '../base/package-folder.ts';
import { looksSecret } from '../base/secrets.ts';
import { readScenario } from '../nemesis/scenario/read-scenario.ts';
import { renderRun } from '../report/report.ts';
import { readRun } from '../report/write.ts';
import { RUN_FILES, readVerdictFile, writeJson } from '../run/records/folder.ts';
import { splitWords } from '../systems/maelstrom/program-definition.ts';
import { isOfMachine } from '../systems/version/describe-project.ts';
import { findRepository } from '../systems/version/source-files.ts';
import { formatReadme, type ShareEntry, type ShareFile } from './contents.ts';
import { copyRun } from './copy-run.ts';
import { formatIssue } from './issue/issue.ts';
import { PACKAGE_FILE, writeLauncher } from './launcher.ts';
import type { Origin } from './origin.ts';
import { Redactor } from './privacy/redactor.ts';
import { replaceFolder } from './replace-folder.ts';
import { copyStore } from './store/copy-store.ts';
import { type Inventory, isInside } from './store/inventory.ts';
import { listStore, type StoreLocation } from './store/list-store.ts';
import { listSecrets, readStoreFiles } from './store/read-store.ts';

const ALWAYS_INCLUDED: readonly ShareEntry[] = [
  { name: 'issue.md', note: 'the text for an issue; its first line is the title' },
  { name: 'README.md', note: 'these lists, for the receiver; share.json has them as data' },
  { name: 'run/', note: 'the page, the full logs, the history and the other records' },
  { name: 'repeat.sh', note: 'installs what package.json lists, and repeats the run' },
  { name: PACKAGE_FILE, note: 'this version of splitbrain' },
];

/**
 * Writes the folder for a store's maintainers: the text of an issue, the records of a failed run, and
 * all files that repeat it.
 *
 * @param out an absolute path
 * @returns what the folder has and lacks, and remarks for the sender alone
 * @throws UsageError if `out` is something else, or a file is damaged
 * @throws HarnessError if the folder cannot be written
 */
export async function shareRun(
  origin: Origin,
  location: StoreLocation,
  out: string,
): Promise<{ readonly contents: ShareFile; readonly warnings: readonly string[] }> {
  const { run } = origin;
  const store = await listStore(location, run.config);
  const { inventory } = store;
  if ([process.cwd(), origin.folder, ...inventory.roots].some((path) => isInside(path, out))) {
    throw new UsageError(
      `${out} holds the run, the store or the current folder. Choose another one with --out.`,
    );
  }
  const files = readStoreFiles(inventory);
  const redactor = new Redactor(listSecrets(inventory, files), listLocalFolders(origin, inventory));
  const target = store.target.map((word) => redactor.cleanRecord(word));
  for (const name of redactor.listMasked(store.target.join(), target.join())) {
    inventory.needed.push({ name, note: `write its value in place of \${${name}} in repeat.sh` });
  }
  const contents = await replaceFolder(out, async (draft) => {
    const { included, changed } = copyStore(draft, inventory, files, redactor, run.startedAt);
    const records = await copyRun(join(draft, 'run'), origin, target, redactor);
    const { name: scenario, text: steps } = origin.scenario;
    writeFileSync(
      join(draft, scenario),
      scenario.endsWith('.json') ? redactor.cleanJson(steps) : redactor.cleanRecord(steps),
    );
    await writeLauncher(
      draft,
      { ...store, target },
      scenario,
      run.config.stopOnViolation ? ['--stop-on-violation'] : [],
    );
    const listed: ShareFile = {
      kind: 'splitbrain share',
      included: [
        ...ALWAYS_INCLUDED,
        { name: scenario, note: 'the faults and the options of the run' },
        ...included,
      ],
      changed,
      leftOut: [
        ...[...inventory.leftOut].map(([path, note]) => ({ name: inventory.locate(path), note })),
        ...records,
        ...listImages(origin, redactor),
      ],
      needed: listNeeded(inventory),
    };
    await writeReports(draft, origin, redactor, listed.needed.length > 0);
    writeFileSync(join(draft, 'README.md'), formatReadme(listed));
    writeJson(join(draft, 'share.json'), listed);
    return listed;
  });
  const unmasked = inventory.secrets.filter(
    (one) => one[1] !== '' && looksSecret(one) && inventory.publicWords.has(one[1]),
  );
  const warnings = unmasked.map(
    ([name]) =>
      `The value of ${name} is not masked, because it is also the name of an image or a service.`,
  );
  return { contents, warnings: [...new Set(warnings)] };
}

/** The page and the issue are made from the cleaned records, so their packed data are clean too. */
async function writeReports(
  draft: string,
  origin: Origin,
  redactor: Redactor,
  isIncomplete: boolean,
): Promise<void> {
  const { folder, original, run } = origin;
  const clean = <T>(value: T): T => JSON.parse(redactor.cleanJson(JSON.stringify(value)));
  const copy = await readRun(join(draft, 'run'));
  // A short run may not come to what the original one had to assume.
  const assumptions = [
    ...new Set([
      ...(copy.verdict.assumptions ?? []),
      ...clean(readVerdictFile(original)?.assumptions ?? []),
    ]),
  ];
  const input = { ...copy, folder: 'run', verdict: { ...copy.verdict, assumptions } };
  writeFileSync(join(draft, 'run', RUN_FILES.report), renderRun(input));
  const { nodeNames, roles } = run.config.system;
  const { scenario } = readScenario(join(folder, RUN_FILES.scenario), nodeNames, roles);
  const facts = {
    scenario,
    release: clean(origin.release),
    rates: clean(origin.rates),
    failsAtTrueSpeed: origin.failsAtTrueSpeed,
    isMinimal: origin.isMinimal,
    isIncomplete,
  };
  writeFileSync(join(draft, 'issue.md'), formatIssue(input, facts));
}

/** The folders that records and files may name, each with what replaces it. */
function listLocalFolders(
  { run, folder, original }: Origin,
  inventory: Inventory,
): readonly (readonly [string, string])[] {
  const named = splitWords(run.command)
    .flatMap(splitWords)
    .filter((word) => isAbsolute(word) && !isOfMachine(word, folder) && !word.startsWith('/usr/'));
  const here: (readonly [string, string])[] = [
    ...inventory.roots
      .flatMap((root) => findRepository(root) ?? [])
      .map((root) => [resolve(root), '.'] as const),
    [process.cwd(), '.'],
    [homedir(), '~'],
    [packageFolder(), 'splitbrain'],
    [dirname(original), 'results'],
    [folder, 'run'],
    ...inventory.roots.map((root) => [root, inventory.locate(root)] as const),
  ];
  return [
    ...named.flatMap(
      (path) =>
        [
          [dirname(path), '.'],
          [path, basename(path)],
        ] as const,
    ),
    ...here
      .filter(([path]) => existsSync(path))
      .map(([path, name]) => [realpathSync(path), name] as const),
    ...here,
  ];
}

function listImages({ release }: Origin, redactor: Redactor): readonly ShareEntry[] {
  const pulled = release.images.filter((image) => !image.startsWith('splitbrain'));
  return pulled.map((image) => ({
    name: redactor.cleanRecord(image),
    note: 'an image, which Docker must be able to pull',
  }));
}

function listNeeded({ variables, needed }: Inventory): readonly ShareEntry[] {
  const all = [
    ...[...variables].sort().map((name) => ({ name, note: 'set this environment variable' })),
    ...needed,
  ];
  return [...new Map(all.map((entry) => [`${entry.name} ${entry.note}`, entry])).values()];
}
