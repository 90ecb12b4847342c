// The classes of characters in EDN. The readers look up every character of a file here.

/** Part of a number, keyword, symbol or tag. */
export const ATOM = 0;
/** Whitespace or a comma. */
export const SPACE = 1;
export const OPENING = 2;
export const CLOSING = 3;
export const QUOTE = 4;
export const SEMICOLON = 5;
export const BACKSLASH = 6;

const ASCII = new Uint8Array(128);
for (const [characters, kind] of [
  [' \t\n\v\f\r,', SPACE],
  ['([{', OPENING],
  [')]}', CLOSING],
  ['"', QUOTE],
  [';', SEMICOLON],
  ['\\', BACKSLASH],
] as const) {
  for (const character of characters) ASCII[character.charCodeAt(0)] = kind;
}

/** Returns the class of the character with this code. */
export function classify(code: number): number {
  if (code < 128) return ASCII[code] as number;
  return /\s/.test(String.fromCharCode(code)) ? SPACE : ATOM;
}

/** Returns the position of the quote that ends a string, or -1. `from` is inside the string. */
export function findClosingQuote(text: string, from: number): number {
  for (let at = from; at < text.length; at++) {
    const found = classify(text.charCodeAt(at));
    if (found === QUOTE) return at;
    if (found === BACKSLASH) at += 1;
  }
  return -1;
}
