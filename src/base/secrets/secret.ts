/** Says which variables hold secrets, and which of their values can be told from other text. */

const SECRET_NAME =
  /PASSW|PASSPHRASE|PASS$|(?<!^|^OLD)PWD|_PW$|SECRET|TOKEN$|KEY$|CREDENTIAL|CLI_AUTH$|COOKIE$/i;
/** Short values, and words such as `postgres` or `Leader`. */
const ORDINARY = /^(.{0,7}|[A-Za-z][a-z]{0,14}|[A-Z]{0,15})$/s;
/** Values that are no passwords under any name, as in `ALLOW_EMPTY_PASSWORD=yes`. */
const TRIVIAL = /^(.{0,3}|true|false|none|null)$/is;
const URL_PASSWORD = /(?<=:\/\/[^\s/:@]*:)[^\s/@]+(?=@)/g;

/** A value that may be secret, with the name of its variable. */
export type Secret = readonly [name: string, value: string];

/** Whether a variable says that it holds a secret: by its name, or as a URL with a password. */
export function looksSecret([name, value]: Secret): boolean {
  return SECRET_NAME.test(name) || value.match(URL_PASSWORD) !== null;
}

/** Whether a value is short or a word, so that any text may have it by chance. */
export function isOrdinary(value: string): boolean {
  return ORDINARY.test(value);
}

/** Whether a value is too short or too plain to be masked at all. */
export function isTrivial(value: string): boolean {
  return TRIVIAL.test(value);
}

/** The passwords of the URLs in a text. */
export function listUrlPasswords(text: string): readonly string[] {
  return text.match(URL_PASSWORD) ?? [];
}

/** The variables of this process that look secret. */
export function listSecretVariables(): Secret[] {
  return Object.entries(process.env)
    .map(([name, value = '']): Secret => [name, value])
    .filter(looksSecret);
}

/**
 * The secrets among the variables of this process, which nodes and clients inherit: the values
 * with a secret's name, and the passwords in the URLs of the others.
 */
export function listInheritedSecrets(): Secret[] {
  return listSecretVariables().flatMap(([name, value]): Secret[] =>
    SECRET_NAME.test(name)
      ? [[name, value]]
      : listUrlPasswords(value).map((password) => [`${name}_PASSWORD`, password]),
  );
}

/** Makes a regular expression that matches exactly this text. */
export function escapePattern(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}
