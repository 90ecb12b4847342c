import { cutText } from './run-folder.ts';

const MAX_BODY_LENGTH = 300;

/** How much of each value is shown. */
interface Detail {
  readonly stringLength: number;
  readonly items: number;
  /** Of the objects inside of the body. The body itself keeps its fields as long as it can. */
  readonly fields: number;
  readonly depth: number;
}

/** The first of these with which a body fits is used. */
const DETAILS: readonly Detail[] = [
  { stringLength: 80, items: 3, fields: 12, depth: 6 },
  { stringLength: 60, items: 1, fields: 8, depth: 5 },
  { stringLength: 24, items: 1, fields: 4, depth: 3 },
  { stringLength: 24, items: 0, fields: 0, depth: 1 },
];

const STRING = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`;
const STRING_OR_SPACE = new RegExp(String.raw`(${STRING})|\s+`, 'g');
const STRING_OR_NUMBER = new RegExp(String.raw`${STRING}|-?\d[\d.eE+-]*`, 'g');
/** Parsing could change such a number. */
const LONG_NUMBER = /[\d.]{16}|\d[eE][+-]?\d{3}/;
/** Begins a string that stands for a number. It is no character of Unicode. */
const NUMBER_MARK = '\ufdd0';

/**
 * Turns the body of a message into compact JSON of at most `MAX_BODY_LENGTH` characters. Numbers
 * keep all their digits. Null if the text is no JSON.
 */
export function shortenBody(text: string): string | null {
  try {
    const value: unknown = JSON.parse(text);
    if (text.length <= MAX_BODY_LENGTH) {
      return /\s/.test(text) ? text.replace(STRING_OR_SPACE, '$1') : text;
    }
    const body = LONG_NUMBER.test(text) ? JSON.parse(markNumbers(text)) : value;
    for (const detail of DETAILS) {
      const short = format(body, detail, 0);
      if (short.length <= MAX_BODY_LENGTH) return short;
    }
    return keepFirstFields(body);
  } catch {
    return null;
  }
}

function markNumbers(text: string): string {
  return text.replace(STRING_OR_NUMBER, (token) =>
    token.startsWith('"') || !LONG_NUMBER.test(token) ? token : `"${NUMBER_MARK}${token}"`,
  );
}

function format(value: unknown, detail: Detail, depth: number): string {
  if (typeof value === 'string') {
    const isNumber = value.startsWith(NUMBER_MARK) && /^-?\d[\d.eE+-]*$/.test(value.slice(1));
    return isNumber ? value.slice(1) : JSON.stringify(cutText(value, detail.stringLength));
  }
  if (typeof value !== 'object' || value === null) return String(value);
  const isTooDeep = depth >= detail.depth;
  if (Array.isArray(value)) {
    const shown = value.slice(0, isTooDeep ? 0 : detail.items);
    const parts = shown.map((item) => format(item, detail, depth + 1));
    const rest = value.length - shown.length;
    if (rest > 0) parts.push(`"… ${rest}${shown.length > 0 ? ' more' : ' in all'}"`);
    return `[${parts.join(',')}]`;
  }
  const fields = Object.entries(value);
  const shown = depth === 0 ? fields : fields.slice(0, isTooDeep ? 0 : detail.fields);
  const parts = shown.map((field) => formatField(field, detail, depth));
  return joinFields(parts, fields.length);
}

function formatField([name, value]: [string, unknown], detail: Detail, depth: number): string {
  return `${JSON.stringify(cutText(name, detail.stringLength))}:${format(value, detail, depth + 1)}`;
}

function joinFields(parts: readonly string[], total: number): string {
  const rest = total > parts.length ? [`"…":"${total - parts.length} more"`] : [];
  return `{${[...parts, ...rest].join(',')}}`;
}

/** For a body with very many fields. Its type says most about it, so that comes first. */
function keepFirstFields(body: unknown): string {
  const fields = Object.entries(Object(body)).sort(
    ([a], [b]) => Number(b === 'type') - Number(a === 'type'),
  );
  const parts: string[] = [];
  for (const field of fields) {
    const part = formatField(field, DETAILS.at(-1) as Detail, 0);
    if (joinFields([...parts, part], fields.length).length > MAX_BODY_LENGTH) break;
    parts.push(part);
  }
  return joinFields(parts, fields.length);
}
