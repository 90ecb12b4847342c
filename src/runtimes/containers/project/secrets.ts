import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseEnv } from 'node:util';
import {
  findFileSecrets,
  findLiteralSecrets,
  isSecretFile,
} from '../../../base/secrets/find-secrets.ts';
import { createMask } from '../../../base/secrets/mask.ts';
import { isOrdinary, type Secret } from '../../../base/secrets/secret.ts';
import { looksSecret } from '../../../base/secrets/variables.ts';
import type { Settings } from '../../../contract/system.ts';
import { unescapeDollars } from '../engine/names.ts';
import { parseMount } from './mounts.ts';
import type { Project } from './read-project.ts';

/** Each run reads them, and a mounted folder may be full of data. */
const MAX_FILES = 100;
const MAX_FILE_BYTES = 256 * 1024;

/** npm and the shell set these. They name the package and its folder. */
const TOOL_VARIABLE =
  /^(npm_(package|lifecycle)_.*|npm_(command|config_local_prefix)|INIT_CWD|PWD|OLDPWD)$/;

/**
 * The values that `env_file`, `.env` and the environment have put into a project. They are known by
 * not being in its files, whichever way they took. Like `share`, it also finds the secrets in the
 * compose files, and in the files that the services get.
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
  const names = Object.entries(project.services).flatMap(([name, { image = '' }]) => [
    name,
    ...image.split(/[/:]/),
  ]);
  const inFiles = [...findLiteralSecrets('compose.yaml', text), ...readGivenFiles(project, folder)];
  const unnamed = inFiles.filter(([, value]) => !names.includes(value));
  const secrets = [...unnamed, ...passed, ...used].filter((secret) => !isPublic(secret));
  return [...new Map(secrets.map((secret) => [secret.join('='), secret])).values()];
}

/** The secrets in the files of `secrets` and `configs`, and in mounted files and folders. */
function readGivenFiles(project: Project, folder: string): readonly Secret[] {
  const listFiles = (section: string) =>
    Object.values(project[section] ?? {}).flatMap((entry): string[] => entry?.file ?? []);
  const mounted = Object.values(project.services)
    .flatMap(({ volumes = [] }) => volumes.map(parseMount))
    .flatMap(({ kind, source = '' }) => (kind === 'folder' ? source : []));
  const declared = listFiles('secrets').map(unescapeDollars);
  const others = [...listFiles('configs'), ...mounted].map(unescapeDollars);
  return [...new Set([...declared, ...others])]
    .flatMap(listSmallFiles)
    .flatMap(([path, content]) => {
      const isSecret =
        declared.includes(path) || isSecretFile(`/${relative(folder, path)}`, content);
      return findFileSecrets(path, content, isSecret ? 'secret' : 'other');
    });
}

/** A file with its content, or the first files in a folder. None that cannot be read. */
function listSmallFiles(source: string): readonly (readonly [string, Buffer])[] {
  const attempt = <T>(read: () => readonly T[]) => {
    try {
      return read();
    } catch {
      return [];
    }
  };
  const inside = attempt(() => readdirSync(source).map((name) => join(source, name)));
  return [source, ...inside.slice(0, MAX_FILES)].flatMap((path) =>
    attempt(() => {
      const stats = statSync(path);
      const isRead = stats.isFile() && stats.size > 0 && stats.size <= MAX_FILE_BYTES;
      return isRead ? [[path, readFileSync(path)] as const] : [];
    }),
  );
}

/**
 * The project as results may have it. Variables have no values. In all other text that the user did
 * not write, secrets are masked, and so are the passwords that they did. The value of a variable that the files use is always masked.
 */
export function hideSecrets(project: Project, text: string, secrets: readonly Secret[]): Project {
  const mask = createMask(secrets, (name) => usesVariable(text, name));
  const passwords = secrets.filter(looksSecret);
  const maskCommand = createMask(passwords);
  const maskName = createMask(passwords.filter(([, value]) => !isOrdinary(value)));
  const hide = (key: string, value: unknown) => {
    if (typeof value === 'string') {
      if (!text.includes(value)) return mask(unescapeDollars(value));
      // The password `postgres` may also be the name of an image.
      return /^(\d+|command|entrypoint|test)$/.test(key) ? maskCommand(value) : maskName(value);
    }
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
