/**
 * Keeps secrets out of the command of `--node`, which records, pages and printed commands all have.
 * There, `${env:NAME}` takes the place of a secret, and is replaced just before a node starts.
 */

import { existsSync } from 'node:fs';
import { UsageError } from '../errors.ts';
import { findLiteralSecrets } from './find-secrets.ts';
import { rememberSecrets } from './known-secrets.ts';
import { findLoadedSecrets } from './loaded-files.ts';
import { standsAsSecret } from './positions.ts';
import { escapePattern, isOrdinary, isTrivial, type Secret } from './secret.ts';
import { findInnerSecrets, listSecretVariables } from './variables.ts';

const REFERENCE = /\$\{env:(\w+)\}/g;

/**
 * Replaces the secrets in a command by references. One that no variable has is put into the
 * environment of this process, where its threads find it too.
 */
export function moveSecretsToEnvironment(command: string): string {
  const { masked, added } = maskCommand(command);
  Object.assign(process.env, Object.fromEntries(added));
  return masked;
}

/**
 * The inverse of `moveSecretsToEnvironment`.
 *
 * @throws UsageError if a variable is not set
 */
export function fillInSecrets(command: string): string {
  return command.replace(REFERENCE, (reference, name) => {
    const value = new Map(listSecretVariables()).get(name);
    if (value !== undefined) return value;
    throw new UsageError(
      `--node: the command has ${reference} in place of a secret, but that variable is not set. Set ${name} to the secret.`,
    );
  });
}

/**
 * Adds the secrets of a command to those that runs mask: those that it has written out, and those
 * in the files that it may load.
 *
 * @param folder in which it runs
 */
export function rememberCommand(command: string, folder: string): void {
  const inherited = listSecretVariables().map(([, value]) => value);
  const secrets = [...findLoadedSecrets(command, folder), ...findLiteralSecrets('', command)];
  rememberSecrets(secrets.filter(([, one]) => !inherited.includes(one)));
}

/** The variables that a command needs for its secrets. */
export function listReferences(command: string): readonly string[] {
  return [...command.matchAll(REFERENCE)].map(([, name = '']) => name);
}

/** Whether two commands differ at most in their secrets. Older records have those written out. */
export function isSameCommand(a = '', b = ''): boolean {
  const omitSecrets = (command: string) => maskCommand(command).masked.replace(REFERENCE, '\0');
  return a === b || omitSecrets(a) === omitSecrets(b);
}

function maskCommand(command: string): { masked: string; added: readonly Secret[] } {
  const inherited = listSecretVariables().filter(([name]) => /^\w+$/.test(name));
  let masked = inherited.reduce(refer, command);
  const added = new Map<string, string>();
  for (const [label, value] of findInnerSecrets(masked)) {
    const name = `SPLITBRAIN_${label}`;
    const free = added.has(name) ? `SPLITBRAIN_${added.size + 1}_${label}` : name;
    const referring = refer(masked, [free, value]);
    if (referring !== masked) added.set(free, value);
    masked = referring;
  }
  return { masked, added: [...added] };
}

/** Replaces a value where it is a whole argument or a part of a setting, and not a file. */
function refer(command: string, [name, value]: Secret): string {
  if (isTrivial(value) || !command.includes(value) || existsSync(value)) return command;
  const whole = new RegExp(
    String.raw`(?<=[\s=:,"']|\s-\w)(?<!\$\{env:)${escapePattern(value)}(?![\w./-])`,
    'g',
  );
  return command.replace(whole, (found, at) =>
    isOrdinary(value) && !standsAsSecret(command, at, at + value.length)
      ? found
      : `\${env:${name}}`,
  );
}
