/** Finds the secrets in variables, by a label in their name or inside their value. */
import { unescape as decodeUrlPart } from 'node:querystring';
import { findLiteralSecrets } from './find-secrets.ts';
import { hasSecretName, isOrdinary, type Secret } from './secret.ts';

/** Whether a variable says that it holds a secret: by its name, or by a label in its value. */
export function looksSecret(variable: Secret): boolean {
  return hasSecretName(variable) || findInnerSecrets(variable[1]).length > 0;
}

/** The secrets in a value such as a URL, a connection string, some flags or JSON. */
export function findInnerSecrets(text: string): readonly Secret[] {
  // A plain word after `--token` is often a mode or a name.
  return findLiteralSecrets('', text).filter(
    ([label, value]) => !isOrdinary(value) || /PASS|PWD/.test(label),
  );
}

/** The variables of this process that look secret. */
export function listSecretVariables(): Secret[] {
  return listVariables(process.env).filter(looksSecret);
}

/**
 * The secrets among some variables: the values with a secret's name, and what the others label as
 * a secret.
 *
 * @param variables by default those of this process, which nodes and clients inherit
 */
export function listVariableSecrets(variables: NodeJS.Dict<string> = process.env): Secret[] {
  return listVariables(variables).flatMap(([name, value]): Secret[] =>
    hasSecretName([name, value])
      ? [[name, value]]
      : findInnerSecrets(value).flatMap(([label, inner]) =>
          [...new Set([inner, decodeUrlPart(inner)])].map(
            (form): Secret => [`${name}_${label.replace(/^URL_/, '')}`, form],
          ),
        ),
  );
}

function listVariables(variables: NodeJS.Dict<string>): Secret[] {
  return Object.entries(variables).map(([name, value = '']) => [name, value]);
}
