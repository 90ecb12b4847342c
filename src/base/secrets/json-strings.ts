const JSON_STRING = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?/g;

/**
 * Changes only the strings of some JSON, so the result is JSON of the same shape.
 *
 * @param change gets each string, whether it names a property, and the JSON before its content
 */
export function changeJsonStrings(
  json: string,
  change: (text: string, isProperty: boolean, before: string) => string,
): string {
  return json.replace(JSON_STRING, (token, literal, colon = '', at) => {
    const text = parseString(literal);
    const changed = change(text, colon !== '', json.slice(0, at + 1));
    return changed === text ? token : JSON.stringify(changed) + colon;
  });
}

/** A killed run may have left a broken line. */
function parseString(literal: string): string {
  try {
    return JSON.parse(literal);
  } catch {
    return literal.slice(1, -1);
  }
}
