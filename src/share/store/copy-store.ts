/** Writes the cleaned files of a store into the shared folder. */
import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Document, isPair, parseAllDocuments, visit } from 'yaml';
import { countNoun } from '../../report/format.ts';
import type { ShareEntry, ShareFile } from '../contents.ts';
import type { Redactor } from '../privacy/redactor.ts';
import { shortenTool } from './add-code.ts';
import type { FileChange } from './changed-files.ts';
import type { Inventory } from './inventory.ts';
import { isText, type StoreFile } from './read-store.ts';

const ROLE_NOTES = {
  plain: 'a file of the store or its client',
  definition: 'describes the store',
  compose: 'a compose file',
  variables: 'the names of its variables, without values',
  secret: '',
};
const CHANGE_NOTES = { contents: 'it has changed since the run', time: 'it is newer than the run' };
/** Under other keys of a compose file, the same path is one inside a container. */
const PATH_KEYS =
  /^(x-.*|volumes|source|build|context|dockerfile|file|path|include|env_file|label_file)$/;

/**
 * Copies the files, and notes in the inventory what the receiver must fill in.
 *
 * @param findChange compares a file with the one that the run had
 */
export function copyStore(
  out: string,
  inventory: Inventory,
  files: readonly StoreFile[],
  redactor: Redactor,
  findChange: (path: string) => FileChange | null,
): Pick<ShareFile, 'included' | 'changed'> {
  const included: ShareEntry[] = [];
  const changed: ShareEntry[] = [];
  const copied = new Set<string>();
  const place = (name: string) => {
    const shown = redactor.hide(name);
    inventory.askToFill(redactor.listMasked(name, shown), 'the names of files and folders');
    return shown;
  };
  const write = (path: string, content: string | Buffer, mode = 0o644) => {
    const copy = join(out, place(inventory.locate(path)));
    mkdirSync(dirname(copy), { recursive: true });
    writeFileSync(copy, content, { mode });
    copied.add(path);
  };
  for (const file of files) {
    const { path, role, content } = file;
    const name = inventory.locate(path);
    const clean = isText(file)
      ? Buffer.from(cleanText(file, inventory, redactor))
      : redactor.cleanBinary(content);
    if (clean === null) {
      inventory.withheld.set(path, 'it holds a secret');
      continue;
    }
    const { mode } = statSync(path);
    write(path, clean, mode & 0o100 ? 0o755 : 0o644);
    if (inventory.files.has(path)) included.push({ name, note: ROLE_NOTES[role] });
    if (role !== 'definition' && !clean.equals(content))
      changed.push({ name, note: 'secrets or local paths were replaced' });
    const change = findChange(path);
    if (change !== null) changed.push({ name, note: CHANGE_NOTES[change] });
  }
  for (const [path, text] of inventory.generated) {
    if (copied.has(path)) continue;
    write(path, text);
    included.push({ name: inventory.locate(path), note: 'tells Node how to load the modules' });
  }
  for (const [path, own] of inventory.folders) {
    const name = `${inventory.locate(path)}/`;
    mkdirSync(join(out, place(name)), { recursive: true });
    const count = countNoun(own.filter((file) => copied.has(file)).length, 'file');
    included.push({ name, note: count });
  }
  return { included, changed };
}

function cleanText(file: StoreFile, inventory: Inventory, redactor: Redactor): string {
  const { path, role, content } = file;
  const text = content.toString();
  const isYaml = role === 'compose' || role === 'definition';
  // The second pass over YAML is for its comments.
  const clean = redactor.cleanSource(
    isYaml ? cleanYaml(file, inventory, redactor) : inventory.relocate(path, text),
    path,
  );
  for (const name of redactor.listMasked(text, clean)) {
    // Compose reads no variable in a key.
    const isInKey = new RegExp(String.raw`\{${name}\}[\w.-]*"?:(\s|$)`).test(clean);
    if (role === 'compose' && !isInKey) inventory.variables.add(name);
    else inventory.askToFill([name], inventory.locate(path));
  }
  return clean;
}

/** Changes values one by one, because a placeholder may need quotes. */
function cleanYaml(
  { path, role, content }: StoreFile,
  inventory: Inventory,
  redactor: Redactor,
): string {
  const source = content.toString();
  const documents = parseAllDocuments(source, {
    schema: 'failsafe',
    uniqueKeys: false,
  });
  const print = () =>
    documents
      .map((document) => document.toString({ lineWidth: 0, flowCollectionPadding: false }))
      .join('');
  const before = print();
  for (const document of documents) {
    if (role === 'definition') dropPrivateKeys(document);
    visit(document, {
      Scalar: (position, node, parents) => {
        if (typeof node.value !== 'string') return;
        if (position === 'key') {
          node.value = redactor.hide(node.value);
          return;
        }
        const keys = parents.filter(isPair).map(({ key }) => String(key));
        const isPath =
          role === 'definition' ||
          PATH_KEYS.test(keys.at(-1) ?? '') ||
          keys.includes('additional_contexts');
        const text = role === 'definition' ? shortenTool(node.value) : node.value;
        // The older compose tool cannot read a variable as the default of another one.
        const clean = redactor.cleanSource(
          isPath ? inventory.relocate(path, text) : text,
          path,
          source.slice(0, node.range?.[0]),
        );
        if (clean !== node.value) node.value = clean.replaceAll(/\$\{\w+:?-(\$\{\w+\})\}/g, '$1');
      },
    });
  }
  return print() === before ? source : print();
}

/** A run needs no claims, and the receiver has another cluster. */
function dropPrivateKeys(document: Document): void {
  document.delete('claims');
  document.delete('knownBugs');
  if (!document.has('kubernetes')) return;
  for (const key of ['context', 'namespace', 'image'])
    document.setIn(['kubernetes', key], `your-${key}`);
}
