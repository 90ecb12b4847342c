/**
 * Characters that a terminal, an editor or a browser interprets instead of showing: control
 * characters, line separators, bidirectional controls, and lone surrogates.
 */
const HIDDEN = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}\p{Noncharacter_Code_Point}]/gu;

const SHORT: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/**
 * Replaces unprintable characters with JSON escapes (`\n`, `\u001b`), so that the text prints on
 * one line.
 */
export function visible(text: string): string {
  return text.replace(HIDDEN, (character) => SHORT[character] ?? escapeCharacter(character));
}

/** Like `visible`, for a text of several lines: line breaks and tabs stay. */
export function visibleLines(text: string): string {
  return text.replace(/[^\n\t]+/g, visible);
}

/** Like `slice`, but never returns half of a surrogate pair, such as half an emoji. */
export function partOf(text: string, from: number, to?: number): string {
  return text.slice(from, to).replace(/^[\uDC00-\uDFFF]|[\uD800-\uDBFF]$/g, '');
}

function escapeCharacter(character: string): string {
  const units = Array.from({ length: character.length }, (_, i) => character.charCodeAt(i));
  return units.map((unit) => `\\u${unit.toString(16).padStart(4, '0')}`).join('');
}
