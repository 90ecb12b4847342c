import { existsSync, realpathSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { splitWords } from '../base/command-line.ts';
import { messageOf, UsageError } from '../base/errors.ts';
import { packageFolder } from '../base/package-folder.ts';
import { looksSecret } from '../base/secrets/variables.ts';
import { readScenario } from '../nemesis/scenario/read-scenario.ts';
import { renderRun } from '../report/report.ts';
import { readRun } from '../report/write.ts';
import { RUN_FILES, readVerdictFile, writeJson } from '../run/records/folder.ts';
import { isOfMachine } from '../systems/version/describe-project.ts';
import { findRepository, isFile } from '../systems/version/source-files.ts';
import { formatReadme, type ShareEntry, type ShareFile } from './contents.ts';
import { copyRun } from './copy-run.ts';
import { formatIssue } from './issue/issue.ts';
import { PACKAGE_FILE, writeLauncher } from './launcher.ts';
import { warnOfSize } from './measure-archive.ts';
import type { SharedRun } from './origin.ts';
import { Redactor } from './privacy/redactor.ts';
import { listSuspectLines, type SuspectLine } from './privacy/review.ts';
import { replaceFolder } from './replace-folder.ts';
import { compareWithRun, warnOfChanges } from './store/changed-files.ts';
import { copyStore } from './store/copy-store.ts';
import { type Inventory, isInside, listAllFiles } from './store/inventory.ts';
import { type ListedStore, listStore, type StoreLocation } from './store/list-store.ts';
import { isText, listSecrets, readStoreFiles, type StoreFile } from './store/read-store.ts';

const ALWAYS_INCLUDED: readonly ShareEntry[] = [
  { name: 'issue.md', note: 'the text for an issue; its first line is the title' },
  { name: 'README.md', note: 'this summary, for the recipient; share.json has it as JSON' },
  { name: 'run/', note: 'the page, the full logs, the history and the other records' },
  { name: 'repeat.sh', note: 'installs what package.json lists, and repeats the run' },
  { name: PACKAGE_FILE, note: 'this version of splitbrain' },
];

/** What a folder has and lacks, and what only its sender is told. */
interface SharedFolder {
  readonly contents: ShareFile;
  /** Where the folder that had its name is now; null if there was none. */
  readonly earlier: string | null;
  readonly review: readonly SuspectLine[];
  readonly warnings: readonly string[];
}

/**
 * Writes the folder for a store's maintainers: the text of an issue, the records of a failed run,
 * and all files that repeat it.
 *
 * @param out an absolute path
 * @param hidden texts to replace wherever they appear
 * @throws UsageError if `out` is something else, or a file is damaged
 * @throws HarnessError if the folder cannot be written
 */
export async function shareRun(
  origin: SharedRun,
  location: StoreLocation,
  out: string,
  hidden: readonly string[],
): Promise<SharedFolder> {
  const { run } = origin;
  const store = await listStore(location, run.config);
  const { inventory } = store;
  checkOutFolder(out, origin, inventory);
  const skipped = inventory.listSkipped();
  const files = readStoreFiles(inventory);
  const { name: scenario, text: steps } = origin.scenario;
  const redactor = createRedactor(origin, store, files, hidden);
  const target = store.target.map((word) => redactor.cleanOptions(word));
  const cleanSteps = scenario.endsWith('.json')
    ? redactor.cleanJson(steps)
    : redactor.cleanOptions(steps);
  inventory.askToFill(redactor.listMasked(store.target.join(), target.join()), 'repeat.sh');
  inventory.askToFill(redactor.listMasked(steps, cleanSteps), scenario);
  const findChange = compareWithRun(origin);
  const { result: contents, earlier } = await replaceFolder(out, async (draft) => {
    const { included, changed } = copyStore(draft, inventory, files, redactor, findChange);
    const records = copyRun(join(draft, 'run'), origin, target, redactor);
    writeFileSync(join(draft, scenario), cleanSteps);
    await writeLauncher(
      draft,
      { ...store, target },
      scenario,
      run.config.stopOnViolation ? ['--stop-on-violation'] : [],
      (text) => redactor.hide(text),
    );
    const listed = cleanLists(redactor, {
      kind: 'splitbrain share',
      included: [
        ...ALWAYS_INCLUDED,
        { name: scenario, note: 'the faults and options of the run' },
        ...included,
      ],
      changed,
      leftOut: [
        ...[...inventory.leftOut].map(([path, note]) => ({ name: inventory.locate(path), note })),
        ...records,
        ...listImages(origin, inventory, redactor),
      ],
      needed: listNeeded(inventory, skipped, redactor),
    });
    await writeReports(draft, origin, redactor, listed.needed.length > 0).catch((error) => {
      throw explainHiding(error, hidden);
    });
    writeFileSync(join(draft, 'README.md'), formatReadme(listed));
    writeJson(join(draft, 'share.json'), listed);
    return listed;
  });
  const names = listAllFiles(out)
    .filter(isFile)
    .map((path) => relative(out, path))
    .sort();
  const sources = names.filter((name) => /^(store|scenario)/.test(name));
  const records = names.filter((name) => /^(run|issue)/.test(name) && !name.endsWith('.html'));
  return {
    contents,
    earlier,
    review: listSuspectLines(out, { sources, records }, redactor),
    warnings: [
      ...(files.some(({ path }) => findChange(path) === 'contents') ? [warnOfChanges(origin)] : []),
      ...warnOfPublicWords(inventory, hidden),
      ...(await warnOfSize(out, names)),
    ],
  };
}

function checkOutFolder(out: string, origin: SharedRun, inventory: Inventory): void {
  if ([process.cwd(), origin.folder, ...inventory.roots].some((path) => isInside(path, out))) {
    throw new UsageError(
      `${out} contains the run, the store or the current folder. Choose another one with --out.`,
    );
  }
}

function createRedactor(
  origin: SharedRun,
  store: ListedStore,
  files: readonly StoreFile[],
  hidden: readonly string[],
): Redactor {
  const { inventory } = store;
  const { name: scenario, text: steps } = origin.scenario;
  return new Redactor({
    secrets: listSecrets(inventory, files),
    folders: listLocalFolders(origin, inventory),
    hidden,
    sources: [
      ...files.filter(isText).map(({ path, content }) => ({ path, text: content.toString() })),
      { path: scenario, text: steps },
      { path: '', text: store.target.join(' ') },
    ],
  });
}

/** The error to throw if the cleaned records cannot be read. */
function explainHiding(error: unknown, hidden: readonly string[]): unknown {
  if (hidden.length === 0 || 'syscall' in Object(error)) return error;
  return new UsageError(
    `removing the --hide text makes the records unreadable. Pass a longer text. The error was: ${messageOf(error)}`,
  );
}

function warnOfPublicWords(
  { secrets, publicWords }: Inventory,
  hidden: readonly string[],
): readonly string[] {
  const unmasked = secrets.filter(
    (secret) =>
      secret[1] !== '' &&
      looksSecret(secret) &&
      publicWords.has(secret[1]) &&
      !hidden.includes(secret[1]),
  );
  return [...new Set(unmasked.map(([name]) => name))].map(
    (name) =>
      `The value of ${name} is not masked, because it is also the name of an image or a service.`,
  );
}

/** The page and the issue are made from the cleaned records, so their packed data are clean too. */
async function writeReports(
  draft: string,
  origin: SharedRun,
  redactor: Redactor,
  isIncomplete: boolean,
): Promise<void> {
  const { original } = origin;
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
  writeFileSync(join(draft, 'run', RUN_FILES.report), renderRun(input).page);
  const { nodeNames, roles } = copy.run.config.system;
  const { scenario } = readScenario(join(draft, 'run', RUN_FILES.scenario), nodeNames, roles);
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
  { run, folder, original }: SharedRun,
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

function listImages(
  { release }: SharedRun,
  { localImages }: Inventory,
  redactor: Redactor,
): readonly ShareEntry[] {
  return release.images
    .filter((image) => !image.startsWith('splitbrain') && !localImages.has(image))
    .map((name) => ({
      name: redactor.cleanRecord(name),
      note: 'an image, which Docker must be able to pull',
    }));
}

function listNeeded(
  inventory: Inventory,
  skipped: readonly string[],
  redactor: Redactor,
): readonly ShareEntry[] {
  const { variables, localImages, withheld, needed } = inventory;
  const all = [
    ...[...variables].sort().map((name) => ({ name, note: 'set this environment variable' })),
    ...[...localImages].map((name) => ({
      name: redactor.cleanRecord(name),
      note: 'an image that Docker cannot pull. Build it, or load it with docker load',
    })),
    ...[...withheld].map(([path, reason]) => ({
      name: inventory.locate(path),
      note: `left out, because ${reason}`,
    })),
    ...needed,
    ...skipped
      .filter((path) => !withheld.has(path))
      .map((path) => ({
        name: inventory.locate(path),
        note: 'left out. Supply it if the build or the store reads it',
      })),
  ];
  return [...new Map(all.map((entry) => [`${entry.name} ${entry.note}`, entry])).values()];
}

/** A name may be that of a file, an image or a package, and a note may quote one. */
function cleanLists(redactor: Redactor, lists: ShareFile): ShareFile {
  const clean = (entries: readonly ShareEntry[]) =>
    entries.map(({ name, note }) => ({
      name: redactor.cleanNote(name),
      note: redactor.cleanNote(note),
    }));
  const { kind, included, changed, leftOut, needed } = lists;
  return {
    kind,
    included: clean(included),
    changed: clean(changed),
    leftOut: clean(leftOut),
    needed: clean(needed),
  };
}
