import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { createMask, looksSecret, type Secret } from '../../../base/secrets.ts';
import type { Settings } from '../../../contract/system.ts';
import { unescapeDollars } from '../engine/names.ts';
import type { Project } from './read-project.ts';

/** npm and the shell set these. They name the package and its folder. */
const TOOL_VARIABLE =
  /^(npm_(package|lifecycle)_.*|npm_(command|config_local_prefix)|INIT_CWD|PWD|OLDPWD)$/;

/**
 * The values that `env_file`, `.env` and the environment have put into a project. They are known by
 * not being in its files, whichever way they took.
 *
 * @param text of the compose files, as the user wrote them
 * @param folder has the `.env`
 * @param settings are part of the run's records, so they are no secrets
 */
export function findSecrets(
  project: Project,
  text: string,
  folder: string,
  settings: Settings,
): readonly Secret[] {
  const resolved = listStrings(project)
    .map(unescapeDollars)
    .filter((string) => !text.includes(string));
  const passed = Object.values(project.services).flatMap(({ environment, build }) =>
    Object.entries({ ...Object(build?.args), ...environment }).flatMap(([name, value]): Secret[] =>
      typeof value === 'string' ? [[name, unescapeDollars(value)]] : [],
    ),
  );
  const inFile = readEnvFile(join(folder, '.env'));
  const used = [...Object.entries(inFile), ...Object.entries(process.env)].filter(
    (entry): entry is [string, string] => {
      const [name, value] = entry;
      if (typeof value !== 'string' || value === '') return false;
      if (usesVariable(text, name)) return true;
      // An included file may use it. A short value would be found by chance, and so would a folder.
      return (
        value.length >= 8 &&
        !value.startsWith('/') &&
        resolved.some((string) => string.includes(value))
      );
    },
  );
  const isPublic = ([name, value]: Secret) =>
    ['', ...Object.values(settings).map(String)].includes(value) ||
    TOOL_VARIABLE.test(name) ||
    // Compose puts the folder into paths, and its name into those of volumes and networks.
    ((text.includes(value) || folder.includes(value)) && !looksSecret([name, value]));
  const secrets = [...passed, ...used].filter((secret) => !isPublic(secret));
  return [...new Map(secrets.map((secret) => [secret.join('='), secret])).values()];
}

/**
 * The project as results may have it. Variables have no values. In all other text that the user did
 * not write, secrets are masked. The value of a variable that the files use is always masked.
 */
export function hideSecrets(project: Project, text: string, secrets: readonly Secret[]): Project {
  const mask = createMask(secrets, (name) => usesVariable(text, name));
  const hide = (key: string, value: unknown) => {
    if (typeof value === 'string')
      return text.includes(value) ? value : mask(unescapeDollars(value));
    if ((key !== 'environment' && key !== 'args') || !isMap(value)) return value;
    return Object.fromEntries(Object.keys(value).map((name) => [name, null]));
  };
  return JSON.parse(JSON.stringify(project, hide)) as Project;
}

function usesVariable(text: string, name: string): boolean {
  return new RegExp(`(\\$\\{?|environment"?: *["']?)${name.replaceAll(/\W/g, '.')}\\b`).test(text);
}

/** Empty if there is no such file. A folder of this name is often an environment of Python. */
export function readEnvFile(file: string): NodeJS.Dict<string> {
  const isFile = statSync(file, { throwIfNoEntry: false })?.isFile() === true;
  return isFile ? parseEnv(readFileSync(file, 'utf8')) : {};
}

function listStrings(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' ? Object.values(value ?? {}).flatMap(listStrings) : [];
}

function isMap(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
