/**
 * The one list of secrets that runs mask, in every runtime. Text of a store or a client passes
 * through `maskKnownSecrets` as it enters splitbrain, before it is shortened, saved or printed.
 */
import { changeJsonStrings } from './json-strings.ts';
import { createMask, createSelectiveMask, type Mask, type SelectiveMask } from './mask.ts';
import { isOrdinary, type Secret } from './secret.ts';
import { listVariableSecrets, looksSecret } from './variables.ts';

const PLACEHOLDER = /\$\{[^{}]+\}/g;
const STAMP = /^\d{4}-\d\d-\d\dT\S+ /;
/** The properties of a message that hold its type, or a key or a value of an operation. */
const BEFORE_OPERATION = /"(?:type|f|key|value|from|to)"\s*:\s*"$/;

/** A value stays secret after its run has ended. */
const lists = { inherited: new Map<string, Secret>(), given: new Map<string, Secret>() };
/** The text that each placeholder has replaced last. */
const replaced = new Map<string, string>();
let masks: { readonly all: SelectiveMask; readonly own: Mask } | null = null;

/** Adds the secrets of a store to the list, and those that this process has in its environment. */
export function rememberSecrets(secrets: readonly Secret[] = []): void {
  const add = (list: Map<string, Secret>, secret: Secret) => {
    if (!list.has(secret.join('='))) masks = null;
    list.set(secret.join('='), secret);
  };
  for (const secret of listVariableSecrets()) add(lists.inherited, secret);
  for (const secret of secrets) add(lists.given, secret);
}

/** Masks a text of a store or a client. Call it before the text is shortened. */
export function maskKnownSecrets(text: string): string {
  return getMasks().all(text, keepNone, noteReplaced);
}

/** The same for a line of a container's log, whose time stays as it is. */
export function maskStampedLine(line: string): string {
  const [stamp] = STAMP.exec(line) ?? [];
  if (stamp === undefined) return maskKnownSecrets(line);
  // Docker repeats the time after each 16 KiB of a line, even in the middle of a secret.
  return stamp + maskKnownSecrets(line.replaceAll(stamp, ''));
}

/**
 * The same for a message as JSON, which keeps its shape. A short secret or a word stays where it is
 * a property, the type of the message, or a key or a value of an operation.
 */
export function maskMessage(json: string): string {
  const mask = getMasks().all;
  if (mask(json, keepNone) === json) return json;
  return changeJsonStrings(json, (text, isProperty, before) => {
    const isOurs = isProperty || BEFORE_OPERATION.test(before.slice(-20));
    return mask(text, (value) => isOurs && isOrdinary(value));
  });
}

/**
 * The same for a sentence of ours that may quote the user's files or commands. It replaces only
 * what cannot be one of our words, or a part of a path.
 */
export function maskOwnText(text: string): string {
  return getMasks().own(text);
}

/**
 * A masked text as the store printed it. A secret may be any word, such as `error`, so code that
 * judges a text must read this form. Never save or print the result. It changes nothing in a text
 * that another thread or process has masked.
 */
export function unmaskSecrets(text: string): string {
  if (replaced.size === 0) return text;
  return text.replace(PLACEHOLDER, (placeholder) => replaced.get(placeholder) ?? placeholder);
}

/** Whether a user's pattern matches a masked line, as it was printed or as it was saved. */
export function matchesMasked(pattern: RegExp, line: string): boolean {
  const printed = unmaskSecrets(line);
  return pattern.test(line) || (printed !== line && pattern.test(printed));
}

function getMasks(): NonNullable<typeof masks> {
  if (masks !== null) return masks;
  rememberSecrets();
  // Of two names for one value, the later one is shown. The names of bugs may depend on it.
  const secrets = [...lists.inherited.values(), ...lists.given.values()];
  const distinct = secrets.filter((secret) => looksSecret(secret) && !isOrdinary(secret[1]));
  masks = { all: createSelectiveMask(secrets), own: createMask(distinct) };
  return masks;
}

function keepNone(): boolean {
  return false;
}

function noteReplaced(placeholder: string, found: string): void {
  replaced.set(placeholder, found);
}
