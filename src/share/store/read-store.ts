/** Reads the files of a store that may be shared, and learns its secrets from all of them. */
import { isUtf8 } from 'node:buffer';
import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { parseEnv } from 'node:util';
import { findFileSecrets, isSecretFile } from '../../base/secrets/find-secrets.ts';
import type { Secret } from '../../base/secrets/secret.ts';
import { listVariableSecrets, looksSecret } from '../../base/secrets/variables.ts';
import type { FileRole, Inventory } from './inventory.ts';

/** Leaves room in an attachment for the records of a usual run. */
export const MAX_STORE_MB = 20;
/** A shorter value of a variable that the store does not use would match by chance. */
const MIN_UNUSED_LENGTH = 8;

/** A file of the store before it is cleaned. */
export interface StoreFile {
  readonly path: string;
  readonly role: FileRole;
  readonly content: Buffer;
}

/**
 * Reads files up to the size limit. It notes in the inventory what it leaves out, and the secrets
 * that it finds.
 */
export function readStoreFiles(inventory: Inventory): readonly StoreFile[] {
  const files = chooseWithinLimit(inventory).flatMap((path): StoreFile[] => {
    const role = inventory.files.get(path) ?? 'plain';
    const content = tryRead(path);
    if (content === null) {
      inventory.withheld.set(path, 'it cannot be read');
      return [];
    }
    const isSecret = learnSecrets(inventory, { path, role, content });
    if (role === 'variables') {
      const variables = Object.entries(parseEnv(content.toString()));
      const names = variables.filter(([, value]) => value !== '').map(([variable]) => variable);
      for (const variable of names) inventory.variables.add(variable);
      // Compose takes the value of a name without `=` from the environment.
      const lines = variables.map(([variable, value]) => `${variable}${value === '' ? '=' : ''}\n`);
      return [{ path, role, content: Buffer.from(lines.join('')) }];
    }
    if (!isSecret) return [{ path, role, content }];
    if (basename(path) === '.env') inventory.leftOut.set(path, 'it may hold secrets');
    else inventory.withheld.set(path, 'it holds a secret');
    return [];
  });
  for (const path of new Set(inventory.unsent)) {
    const content = canFit(path) ? tryRead(path) : null;
    if (content !== null) learnSecrets(inventory, { path, role: 'plain', content });
  }
  return files;
}

/** Whether a file can be cleaned as text. */
export function isText({ content }: StoreFile): boolean {
  return isUtf8(content) && !content.includes(0);
}

/** @returns whether the whole file is a secret */
function learnSecrets(inventory: Inventory, { path, role, content }: StoreFile): boolean {
  const isSecret = role === 'secret' || isSecretFile(inventory.locate(path), content);
  const kind = role === 'variables' ? role : isSecret ? 'secret' : 'other';
  inventory.secrets.push(...findFileSecrets(path, content, kind));
  return isSecret;
}

/**
 * The values to mask. As in a run, one that a compose file has is public unless it looks secret.
 */
export function listSecrets(
  { secrets, publicWords }: Inventory,
  files: readonly StoreFile[],
): readonly Secret[] {
  const written = files.filter(({ role }) => role === 'compose' || role === 'definition');
  const ofShell = listVariableSecrets().filter(([, value]) => value.length >= MIN_UNUSED_LENGTH);
  return [...secrets, ...ofShell].filter(
    ([name, value]) =>
      value !== '' &&
      !publicWords.has(value) &&
      (looksSecret([name, value]) || !written.some(({ content }) => content.includes(value))),
  );
}

/**
 * Takes the smallest first, and a folder whole or not at all, apart from files that can never fit.
 */
function chooseWithinLimit(inventory: Inventory): readonly string[] {
  const measure = (files: readonly string[]) =>
    files.reduce((sum, file) => sum + statSync(file).size, 0);
  const tooLarge = [...inventory.folders.values()].flat().filter((file) => !canFit(file));
  const groups = [
    ...[...new Set([...inventory.files.keys(), ...tooLarge])].map(
      (path) => [path, [path]] as const,
    ),
    ...[...inventory.folders].map(([path, files]) => [path, files.filter(canFit)] as const),
  ];
  const chosen = new Set<string>();
  let freeBytes = MAX_STORE_MB * 1e6;
  for (const [path, files] of groups.sort((a, b) => measure(a[1]) - measure(b[1]))) {
    const bytes = measure(files.filter((file) => !chosen.has(file)));
    if (bytes > freeBytes) {
      inventory.withheld.set(
        path,
        `it is ${Math.ceil(bytes / 1e6)} MB, and the limit for all files of the store is ${MAX_STORE_MB} MB`,
      );
      inventory.folders.delete(path);
      continue;
    }
    freeBytes -= bytes;
    for (const file of files) chosen.add(file);
  }
  return [...chosen].sort();
}

function canFit(file: string): boolean {
  return statSync(file).size <= MAX_STORE_MB * 1e6;
}

function tryRead(path: string): Buffer | null {
  try {
    return readFileSync(path);
  } catch {
    return null;
  }
}
