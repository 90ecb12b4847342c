/** Finds the files, variables and secrets of a compose project, without the compose tool. */
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { isLiteral, isSecretFolder } from '../../base/secrets/find-secrets.ts';
import { hasSecretName } from '../../base/secrets/secret.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import {
  asMap,
  interpolate,
  readVariables,
  toMap,
} from '../../runtimes/containers/description/read-written-project.ts';
import { isOfMachine } from '../../systems/version/describe-project.ts';
import { isFile, isIgnoredByGit } from '../../systems/version/source-files.ts';
import { addBuildContext } from './build-context.ts';
import { type FileRole, type Inventory, listAllFiles } from './inventory.ts';

type Variables = Readonly<Record<string, string | undefined>>;

/** Every machine has its own value of these. */
const GIVEN_VARIABLE = /^(SPLITBRAIN_.*|PWD|HOME|USER|UID|GID|PATH|(https?|no)_proxy)$/i;
const LOCAL_IMAGE = /^(localhost|127\.0\.0\.1)(:\d+)?\/|^sha256:/;

/**
 * Adds compose files, and all that they name.
 *
 * @param settings the variables that the run has set
 * @throws UsageError if a file is not YAML
 */
export function addCompose(
  inventory: Inventory,
  files: readonly string[],
  settings: Variables,
): void {
  const base = dirname(files[0] ?? '');
  for (const file of files)
    new ComposeWalk(inventory, file, base, { ...settings, PWD: base }).add();
  addLocalImages(inventory, { ...readVariables(base), ...settings });
}

/**
 * Finds the images that no service builds, and that the compose files forbid or are unable to pull.
 */
function addLocalImages({ services, localImages }: Inventory, variables: Variables): void {
  const resolved = [...services.values()].map((own) => {
    const base = services.get(String(asMap(own.extends).service ?? own.extends));
    const { image = '', pull_policy: policy = '', build } = { ...base, ...own };
    const [name = '', pull] = [image, policy].map((text) => interpolate(String(text), variables));
    return { name, isBuilt: Boolean(build), isLocal: pull === 'never' || LOCAL_IMAGE.test(name) };
  });
  for (const { name, isLocal } of resolved) {
    if (name && isLocal && !resolved.some((service) => service.name === name && service.isBuilt))
      localImages.add(name);
  }
}

/**
 * Follows the paths in one compose file as they are written, so that absolute ones can be replaced.
 */
class ComposeWalk {
  readonly #inventory: Inventory;
  readonly #file: string;
  readonly #base: string;
  readonly #variables: Variables;

  constructor(inventory: Inventory, file: string, base: string, variables: Variables) {
    this.#inventory = inventory;
    this.#file = file;
    this.#base = base;
    this.#variables = { ...readVariables(base), ...variables };
  }

  add(): void {
    if (this.#inventory.files.get(this.#file) === 'compose') return;
    this.#inventory.add(this.#file, 'compose');
    if (!isFile(this.#file)) return;
    const keys = asMap(new YamlFile(this.#file, 'other').text);
    if (isFile(join(this.#base, '.env'))) this.#addPaths('.env', 'secret');
    for (const entry of toList(keys.include)) {
      this.#addOthers(asMap(entry).path ?? entry);
      this.#addPaths(asMap(entry).env_file, 'variables');
    }
    for (const [name, service] of Object.entries(asMap(keys.services)))
      this.#addService(name, service);
    for (const [entries, role] of [
      [keys.configs, 'plain'],
      [keys.secrets, 'secret'],
    ] as const) {
      for (const { file, environment } of Object.values(asMap(entries)).map(asMap)) {
        this.#addPaths(file, role);
        if (typeof environment === 'string') this.#addVariable(environment, true);
      }
    }
    for (const [name, volume] of Object.entries(asMap(keys.volumes))) {
      if (asMap(volume).external) this.#inventory.needed.push({ name, note: 'an external volume' });
    }
    let text = JSON.stringify(keys).replaceAll('$$', '');
    for (const { written } of this.#inventory.references.get(this.#file) ?? [])
      text = text.replaceAll(written, '');
    for (const [, name = '', fallback] of text.matchAll(/\$\{?([A-Za-z_]\w*)(:?[-+])?/g)) {
      this.#addVariable(name, fallback === undefined);
    }
  }

  #addService(name: string, service: unknown): void {
    const { image = '', build, environment, volumes, ...keys } = asMap(service);
    for (const word of [name, ...String(image).split(/[/:]/)])
      this.#inventory.publicWords.add(word);
    this.#addOthers(asMap(keys.extends).file);
    const { services } = this.#inventory;
    services.set(name, { ...services.get(name), ...asMap(service) });
    for (const entry of toList(keys.env_file))
      this.#addPaths(asMap(entry).path ?? entry, 'variables');
    this.#addPaths(keys.label_file, 'plain');
    for (const mount of toList(volumes)) this.#addMount(mount);
    if (build) this.#addBuild(typeof build === 'string' ? { context: build } : asMap(build));
    for (const [variable, value] of Object.entries({
      ...toMap(asMap(build).args),
      ...toMap(environment),
    })) {
      if (typeof value !== 'string' || value === '') this.#addVariable(variable, false);
      else if (hasSecretName([variable, value]) && isLiteral(value)) {
        this.#inventory.secrets.push([variable.replaceAll(/\W/g, '_'), value]);
      }
    }
  }

  #addVariable(name: string, isRequired: boolean): void {
    const value = this.#variables[name];
    if (GIVEN_VARIABLE.test(name)) return;
    if (value || isRequired) this.#inventory.variables.add(name);
    if (value) this.#inventory.secrets.push([name, value]);
  }

  #addMount(mount: unknown): void {
    const { source, read_only: readOnly } = asMap(mount);
    // A colon inside `${DATA:-./data}` separates nothing.
    const parts = typeof mount === 'string' ? (mount.match(/(\$\{[^}]*\}|[^:])+/g) ?? []) : [];
    const written = parts.length > 1 ? parts[0] : source;
    if (typeof written !== 'string') return;
    const expanded = this.#expand(written);
    const isBind = asMap(mount).type === 'bind' || expanded.startsWith('.') || isAbsolute(expanded);
    if (!isBind || isOfMachine(resolve(this.#base, expanded), this.#base)) return;
    const path = this.#follow(written);
    const isReadOnly = readOnly === 'true' || parts[2]?.split(',').includes('ro');
    if (isSecretFolder(path) || path === homedir()) {
      this.#inventory.withheld.set(path, 'it may hold secrets');
    } else if (!isReadOnly && !isFile(path) && isIgnoredByGit(path)) {
      if (!existsSync(path)) return this.#inventory.add(path);
      this.#inventory.withheld.set(
        path,
        'a service can write to it and Git ignores it, so it may hold real data',
      );
    } else {
      this.#inventory.add(path);
      this.#inventory.addUsed(path, listAllFiles(path));
    }
  }

  #addBuild({
    context = '.',
    dockerfile = 'Dockerfile',
    dockerfile_inline: inline,
    additional_contexts: others,
    args,
  }: Readonly<Record<string, unknown>>): void {
    const isLocal = (source: unknown) => !/^[\w-]+[:@]/.test(this.#expand(String(source)));
    const values = Object.entries(toMap(args)).map(([name, value]) => [
      name,
      value ? this.#expand(String(value)) : this.#variables[name],
    ]);
    const addContext = (root: string, text: string, ...ignoreFiles: string[]) => {
      if (!existsSync(root)) return void this.#inventory.withheld.set(root, 'it does not exist');
      addBuildContext(this.#inventory, root, {
        text,
        ignoreFiles: [...ignoreFiles, join(root, '.dockerignore')],
        args: Object.fromEntries(values),
      });
    };
    for (const other of Object.values(toMap(others)).filter(isLocal))
      addContext(this.#follow(String(other)), 'COPY . .');
    if (!isLocal(context)) return;
    const root = this.#follow(String(context));
    if (inline) return addContext(root, this.#expand(String(inline)).replaceAll('$$', '$'));
    const recipe = this.#follow(String(dockerfile), root);
    this.#inventory.add(recipe);
    addContext(root, isFile(recipe) ? readFileSync(recipe, 'utf8') : '', `${recipe}.dockerignore`);
  }

  #addOthers(paths: unknown): void {
    for (const file of toList(paths).map((written) => this.#follow(String(written)))) {
      new ComposeWalk(this.#inventory, file, dirname(file), this.#variables).add();
    }
  }

  #addPaths(paths: unknown, role: FileRole): void {
    for (const written of toList(paths)) this.#inventory.add(this.#follow(String(written)), role);
  }

  #follow(written: string, base = this.#base): string {
    return this.#inventory.follow(this.#file, written, this.#expand(written), base);
  }

  #expand(written: string): string {
    return interpolate(written, this.#variables).replace(/^~(?=\/|$)/, homedir());
  }
}

function toList(value: unknown): readonly unknown[] {
  return value ? [value].flat() : [];
}
