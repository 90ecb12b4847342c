const NAMES = /^(?:f|op|operation|action|command|cmd|kind)$/;
/** An operation as Rust writes an enum: `"op":{"Write":{"key":"x","value":7}}`. */
const TAGGED = /"(?:f|op|operation|action|command|cmd|kind)"\s*:\s*\{\s*"[A-Z]\w*"\s*:/;

/** Whether a record in this text may have such an operation. */
export function isTagged(text: string): boolean {
  return TAGGED.test(text);
}

/**
 * Gives a record the operation's name as text, and its arguments as members: `"op":"Write","key":"x","value":7`. A
 * list of arguments stays as it is: nobody can tell which is the key.
 */
export function withoutTag(record: object): object {
  for (const [name, operation] of Object.entries(record)) {
    if (!NAMES.test(name) || typeof operation !== 'object' || operation === null) continue;
    const [[tag, args] = [], ...others] = Object.entries(operation as Record<string, unknown>);
    if (tag === undefined || others.length > 0 || Array.isArray(args)) continue;
    return { ...record, [name]: tag, ...(typeof args === 'object' ? args : { value: args }) };
  }
  return record;
}
