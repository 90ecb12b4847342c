/** Says which names label a secret, and which values can be told from other text. */

/** These label a secret even as a part of a word, as in `PGPASSWORD`. */
const LABEL =
  /PASSW|PASSPHRASE|PASS$|(?<!^|^OLD)PWD|_PW$|SECRET|TOKEN$|KEY$|CREDENTIAL|CLI_AUTH$|COOKIE$/i;
/** These do so as a word that others follow, as in `API_TOKEN_STAGING`. */
const INNER_LABEL = /(TOKEN|(?<!BY|COM)PASS|(^|_)PWD?|(API|ACCESS|PRIVATE)_?KEY|CLI_AUTH)[_\d]/;
/** Stores have many other keys, as in `KEY_ORDER=random`. */
const VAGUE_LABEL = /(KEY|COOKIE)[_\d]/;
/** With such a last word, a variable says something about a secret, and does not hold it. */
const ABOUT_SECRET =
  /_(FILE|PATH|DIR|NAME|TYPE|MODE|FORMAT|PREFIX|FIELD|ALGORITHM|ENABLED|LENGTH|SIZE|COUNT|LIMIT|TTL|TIMEOUT|EXPIRY)$/;
/** A short number with or without a unit, a path, or the address of a service. */
const SETTING = /^(\d{1,7}(\.\d+)?[a-z]{0,3}|\.{0,2}(\/[a-z_.-][\w.-]*)+|\w+:\/\/[^?@]*)$/;
/** Short values, and words such as `postgres` or `Leader`. */
const ORDINARY = /^(.{0,7}|[A-Za-z][a-z]{0,14}|[A-Z]{0,15})$/s;
/** Values that are no passwords under any name, as in `ALLOW_EMPTY_PASSWORD=yes`. */
const TRIVIAL = /^(.{0,3}|true|false|none|null)$/is;

/** A value that may be secret, with the name of its variable. */
export type Secret = readonly [name: string, value: string];

/** Whether any part of a name says that its value is a secret. */
export function hasSecretName([name, value]: Secret): boolean {
  const words = name.replace(/(?<=[a-z])(?=[A-Z])|\W/g, '_').toUpperCase();
  if (ABOUT_SECRET.test(words)) return false;
  if (LABEL.test(name)) return true;
  if (SETTING.test(value)) return false;
  return INNER_LABEL.test(words) || (VAGUE_LABEL.test(words) && !isOrdinary(value));
}

/** Whether a value is short or a word, so that any text may have it by chance. */
export function isOrdinary(value: string): boolean {
  return ORDINARY.test(value);
}

/** Whether a value is too short or too plain to be masked at all. */
export function isTrivial(value: string): boolean {
  return TRIVIAL.test(value);
}

/** Makes a regular expression that matches exactly this text. */
export function escapePattern(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}
