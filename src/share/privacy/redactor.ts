import { pathToFileURL } from 'node:url';
import { createMask, looksSecret, type Mask, type Secret } from '../../base/secrets.ts';

/** A shorter value may be in a binary file by chance. */
const MIN_BINARY_SECRET_LENGTH = 8;
/** A path may also follow `file://`, a colour code, or an escape of JSON. */
const PATH_START = String.raw`(?<=^|[^\w.~-]|\\[nrt]|\[[\d;]*m|:-)`;
/** Paths in the records of another machine, whose folders we do not know. */
const HOME = new RegExp(String.raw`${PATH_START}/(?:home|Users)/[\w.-]+`, 'g');
const MODULE_FOLDER = /file:\/\/[^\s"'()\\]*\//g;
const JSON_STRING = /"[^"\\]*(?:\\.[^"\\]*)*"(:?)/g;

/** Removes secrets and the folders of this machine from all that goes into a shared folder. */
export class Redactor {
  readonly #secrets: readonly Secret[];
  readonly #mask: Mask;
  readonly #folders: ReadonlyMap<string, string>;
  readonly #pattern: RegExp;

  /** @param folders absolute paths, each with the text that replaces it. The last entry of a path counts */
  constructor(secrets: readonly Secret[], folders: readonly (readonly [string, string])[]) {
    this.#secrets = nameUniquely(secrets);
    this.#mask = createMask(this.#secrets);
    this.#folders = new Map(
      folders
        // A folder such as /data or /app says nothing about this machine, and may be one of a container.
        .filter(([path]) => path.split(/[/\\]/).length > 2)
        .flatMap(([path, name]) =>
          [path, pathToFileURL(path).href].map((form) => [form, name] as const),
        ),
    );
    const forms = [...this.#folders.keys()].sort((a, b) => b.length - a.length);
    const any = forms.map((form) => form.replaceAll(/[^\w/]/g, '\\$&')).join('|') || '(?!)';
    this.#pattern = new RegExp(String.raw`(?=[/fA-Z])${PATH_START}(?:${any})(?![\w-])`, 'g');
  }

  /** Cleans a file of the store, or a part of one. */
  cleanSource(text: string): string {
    return this.#mask(text.replace(this.#pattern, (path) => this.#folders.get(path) ?? ''));
  }

  /** Cleans what a run has recorded, perhaps on another machine. */
  cleanRecord(text: string): string {
    return this.cleanSource(text).replace(MODULE_FOLDER, '').replace(HOME, '~');
  }

  /** The same for JSON. It changes only values that are strings, so the result is JSON of the same shape. */
  cleanJson(json: string): string {
    if (this.cleanRecord(json) === json) return json;
    return json.replace(JSON_STRING, (text, colon) =>
      colon && /^"\w*":$/.test(text) ? text : this.cleanRecord(text),
    );
  }

  /** Overwrites the folders that a compiler has recorded, and keeps the length. Null if the file has a secret. */
  cleanBinary(content: Buffer): Buffer | null {
    if (
      this.#secrets.some(
        ([, value]) => value.length >= MIN_BINARY_SECRET_LENGTH && content.includes(value),
      )
    )
      return null;
    const copy = Buffer.from(content);
    for (const path of [...this.#folders.keys()].sort((a, b) => b.length - a.length)) {
      for (let at = copy.indexOf(path); at >= 0; at = copy.indexOf(path, at + 1)) {
        copy.fill('_', at + 1, at + Buffer.byteLength(path));
      }
    }
    return copy;
  }

  /** The names of the secrets that cleaning has replaced in a text. */
  listMasked(before: string, after: string): readonly string[] {
    const count = (text: string, name: string) => text.split(`\${${name}}`).length;
    return this.#secrets
      .map(([name]) => name)
      .filter((name) => count(after, name) > count(before, name));
  }
}

/** Each value gets one name, and each name one value, so that the receiver can fill them in. */
function nameUniquely(secrets: readonly Secret[]): readonly Secret[] {
  const values = new Map<string, string>();
  // A name that looks secret masks more.
  for (const [name, value] of secrets.toSorted(
    (a, b) => Number(looksSecret(b)) - Number(looksSecret(a)),
  )) {
    if ([...values.values()].includes(value)) continue;
    values.set(values.has(name) ? `OTHER${values.size}_${name}` : name, value);
  }
  return [...values];
}
