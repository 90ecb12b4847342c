import { pathToFileURL } from 'node:url';
import { nameBase64 } from '../../base/secrets/encodings.ts';
import { changeJsonStrings } from '../../base/secrets/json-strings.ts';
import { createSelectiveMask, type SelectiveMask } from '../../base/secrets/mask.ts';
import { standsAsSecret } from '../../base/secrets/positions.ts';
import { keepCode } from '../../base/secrets/program-text.ts';
import type { Secret } from '../../base/secrets/secret.ts';
import { looksSecret } from '../../base/secrets/variables.ts';
import { CommonWords, type SourceText } from './common-words.ts';

/** A shorter value may be in a binary file by chance. */
const MIN_BINARY_SECRET_LENGTH = 8;
/** A path may also follow `file://`, a colour code, or an escape of JSON. */
const PATH_START = String.raw`(?<=^|[^\w.~-]|\\[nrt]|\[[\d;]*m|:-)`;
/** Paths in the records of another machine, whose folders we do not know. */
const HOME = new RegExp(String.raw`${PATH_START}/(?:home|Users)/[\w.-]+`, 'g');
/** Most lines of a record have no path, and the patterns for paths are slow to find that out. */
const SEPARATOR = /[/\\]/;
const MODULE_FOLDER = /file:\/\/[^\s"'()\\]*\//g;

/** What must not reach a shared folder. */
interface Private {
  readonly secrets: readonly Secret[];
  /** Absolute paths, each with the text that replaces it. The last entry of a path counts. */
  readonly folders: readonly (readonly [string, string])[];
  /** Texts that the sender wants replaced wherever they appear. */
  readonly hidden?: readonly string[];
  /** The files that the receiver runs. */
  readonly sources?: readonly SourceText[];
}

/** Removes secrets and the folders of this machine from all that goes into a shared folder. */
export class Redactor {
  readonly hidden: readonly string[];
  readonly #secrets: readonly Secret[];
  readonly #words: CommonWords;
  readonly #mask: SelectiveMask;
  readonly #hide: SelectiveMask;
  readonly #folders: ReadonlyMap<string, string>;
  readonly #pattern: RegExp;

  constructor({ secrets, folders, hidden = [], sources = [] }: Private) {
    this.hidden = hidden;
    this.#words = new CommonWords(sources);
    const named = hidden.map((text, at): Secret => [`HIDDEN_${at + 1}_SECRET`, text]);
    this.#secrets = nameUniquely([...secrets, ...named]);
    this.#mask = this.#createMask(this.#secrets);
    this.#hide = this.#createMask(this.#secrets.filter(([, value]) => hidden.includes(value)));
    this.#folders = new Map(
      folders
        // A folder such as /data or /app says nothing about this machine, and may be one of a
        // container.
        .filter(([path]) => path.split(/[/\\]/).length > 2)
        .flatMap(([path, name]) =>
          [path, pathToFileURL(path).href].map((form) => [form, name] as const),
        ),
    );
    const forms = [...this.#folders.keys()].sort((a, b) => b.length - a.length);
    const any = forms.map((form) => form.replaceAll(/[^\w/]/g, '\\$&')).join('|') || '(?!)';
    this.#pattern = new RegExp(String.raw`(?=[/fA-Z])${PATH_START}(?:${any})(?![\w-])`, 'g');
  }

  /**
   * Cleans a file that the receiver runs, or a part of one.
   *
   * @param before the text of the file before that part
   */
  cleanSource(text: string, path = '', before = ''): string {
    let code: string | undefined;
    const clean = this.#mask(this.#relocate(text), (word, all, at) => {
      if (!this.#isCommon(word)) return false;
      code ??= keepCode(path, all);
      const start = before.length + at;
      return code.startsWith(word, at) || !standsAsSecret(before + all, start, start + word.length);
    });
    // A hidden text may begin inside a word that was kept.
    return this.hide(clean);
  }

  /** Cleans what a run has recorded, perhaps on another machine. */
  cleanRecord(text: string): string {
    return dropOtherFolders(this.#mask(this.#relocate(text), () => false));
  }

  /** Cleans a scenario, or an option of a run. */
  cleanOptions(text: string): string {
    return dropOtherFolders(this.cleanSource(text));
  }

  /** Cleans a record in JSON. It changes only strings, so the result is JSON of the same shape. */
  cleanJson(json: string): string {
    if (this.cleanRecord(json) === json) return json;
    return changeJsonStrings(json, (text, isProperty, before) => {
      if (isProperty && /^\w*$/.test(text)) return this.hide(text);
      return this.#isCommon(text) ? this.cleanSource(text, '', before) : this.cleanRecord(text);
    });
  }

  /** Replaces only the hidden texts. That is for the names of files, and for our own words. */
  hide(text: string): string {
    return this.#hide(text, () => false);
  }

  /** The same for a sentence that may have a local path. */
  cleanNote(text: string): string {
    return dropOtherFolders(this.hide(this.#relocate(text)));
  }

  /**
   * The start and the end of each secret that cleaning has kept in a line, because it is a common
   * word.
   */
  locateKept(line: string): readonly (readonly [number, number])[] {
    const kept: [number, number][] = [];
    this.#mask(line, (word, _line, at) => kept.push([at, at + word.length]) > 0);
    return kept;
  }

  /**
   * Overwrites the folders that a compiler has recorded, and keeps the length. Null if the file has
   * a secret.
   */
  cleanBinary(content: Buffer): Buffer | null {
    const values = this.#secrets
      .map(([, value]) => value)
      .filter((value) => value.length >= MIN_BINARY_SECRET_LENGTH && !this.#isCommon(value));
    const forms = this.hidden.flatMap((text) =>
      (['utf8', 'latin1', 'utf16le'] as const).map((encoding) => Buffer.from(text, encoding)),
    );
    if ([...values, ...forms].some((value) => content.includes(value))) return null;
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
      .flatMap(([name]) => [name, nameBase64(name)])
      .filter((name) => count(after, name) > count(before, name));
  }

  #isCommon(word: string): boolean {
    return (
      this.#isSecret(word) &&
      !this.hidden.some((text) => word.includes(text)) &&
      this.#words.has(word)
    );
  }

  #isSecret(word: string): boolean {
    return this.#secrets.some(([, value]) => value.includes(word));
  }

  #relocate(text: string): string {
    if (!SEPARATOR.test(text)) return text;
    return text.replace(this.#pattern, (path) => this.#folders.get(path) ?? '');
  }

  #createMask(secrets: readonly Secret[]): SelectiveMask {
    const hidden = secrets.filter(([, value]) => this.hidden.includes(value));
    return createSelectiveMask(
      secrets,
      (name) => hidden.some(([other]) => other === name),
      (value) => this.#isCommon(value),
    );
  }
}

function dropOtherFolders(text: string): string {
  return SEPARATOR.test(text) ? text.replace(MODULE_FOLDER, '').replace(HOME, '~') : text;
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
