/** A name and a value of JSON in a query: `term 5`, `"term":5`, `leaderid "n0"`. */
const FIELD =
  /(?<![\w.-])"?([a-z_][\w-]*)"?[\s:=]+(-?\d+(?:\.\d+)?|true|false|null|"[^"]*")(?![^\s,}\]])/g;
const ANY_VALUE = String.raw`(-?\d|true|false|null|")`;

/**
 * Makes the test of a search. Its words may appear anywhere, but a field must have exactly its
 * value.
 *
 * @param texts all that is searched, in lower case. A word is a field if a value follows it in one
 *   of them
 */
export function compileSearch(
  query: string,
  texts: readonly (readonly string[])[],
): (text: string) => boolean {
  const fields: RegExp[] = [];
  const rest = query.toLowerCase().replaceAll(FIELD, (whole, name: string, value: string) => {
    const start = String.raw`\b${name}"?[\s:=→]+`;
    const withAnyValue = new RegExp(start + ANY_VALUE);
    if (!texts.some((some) => some.some((text) => withAnyValue.test(text)))) return whole;
    fields.push(new RegExp(String.raw`${start}"?${value.replaceAll(/\W/g, '\\$&')}(?!\w|\.\d)`));
    return ' ';
  });
  const words = rest.split(/\s+/).filter(Boolean);
  return (text) =>
    words.every((word) => text.includes(word)) && fields.every((field) => field.test(text));
}
