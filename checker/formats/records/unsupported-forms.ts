import { DELIMITERS, isBeforeTable, parseHeader, splitRow } from './log/table.ts';

/**
 * An unsupported kind of file: its description, a pattern for its start, and advice for the user.
 */
type Form = readonly [what: string, beginning: RegExp, fix: string];

const NO_HEADER =
  'a table without a header; begin it with a line that names its columns, such as process,f,key,value,callAt,returnAt';
const TYPE = `["']?:?invoke["']?`;
/** How many characters of a file are examined to recognize an unsupported format. */
const MAX_SEARCHED_LENGTH = 4_000;

/**
 * Matches a line that has only the end of an object, such as `"value":1}`. A file starts this way
 * if a log was split in the middle of an event.
 */
export const END_OF_OBJECT: RegExp = /^[^{\n]*\}/;

const FORMS: readonly Form[] = [
  [
    'the end of an event that began in another file',
    END_OF_OBJECT,
    'name both files, or delete the first line',
  ],
  ['a table that mysql printed', /^\+-[-+]+\+\s*\n\|/, 'write it with mysql --batch'],
  ['a table that psql printed', /^[^\n]*\|[^\n]*\n-+\+[-+]+\s*\n/, 'write it with psql --csv'],
  [
    'a table in Markdown',
    /(?:^|\n)[^\n|]*\|[^\n]*\n[ \t]*\|?[ \t]*:?-+:?[ \t]*\|[-:| \t]*(?:\r?\n|$)/,
    'save it as CSV',
  ],
  [
    'a table that console.table printed',
    /^┌─/,
    'print each event with console.log(JSON.stringify(event))',
  ],
  [
    'a database dump',
    /^(?:--[^\n]*\n|\s)*(?:COPY|INSERT INTO|CREATE TABLE|SET)\s/i,
    "write the table as CSV, with psql --csv -c 'SELECT …' or mysql --batch -e 'SELECT …'",
  ],
  [
    'YAML',
    // Matches a list of maps, at the top level or under a key, or several documents.
    /^(?:(?:---)?[ \t\r]*\n|#[^\n]*\n)*(?:["']?\w+["']?:(?:[ \t][^\n]*)?\r?\n(?:[^\n]*\n)*?[ \t]*)?(?:-\s+\{?\s*["']?\w+["']?:\s|(?<=\n)---\s*\n)/,
    "write JSON, as yq -o json '.' does",
  ],
  [
    'a pandas table',
    /^\{\s*"(?:columns"\s*:\s*\[|0"\s*:\s*\{|\w+"\s*:\s*\{\s*"0"\s*:|\w+"\s*:\s*\[\s*[^\s{])/,
    "write it with to_json(FILE, orient='records', lines=True)",
  ],
  [
    'lists without field names',
    new RegExp(String.raw`^\[?\s*[[(][^[\]{}()]*${TYPE}[^[\]{}()]*[\])]`),
    'write objects, such as {"process":0,"type":"invoke","f":"read"}',
  ],
  [
    'a table without the names of its columns',
    /^(?:[^\n,;\t{]*[,;\t])+["']?invoke["']?[,;\t]/,
    'begin it with a line of names, such as process,type,f,key,value',
  ],
  [
    'structs printed by Go, whose strings are not quoted',
    /(?:^|[\s&\].\w])\{(?:\w+:\S* \w+:|\w+:[^\s,]+, \w+:|\S+ invoke )/,
    'print JSON: line, _ := json.Marshal(event); fmt.Println(string(line))',
  ],
  [
    'records printed by Java, whose strings are not quoted',
    /\w[[{(]\w+=[^\s,]*, \w+=/,
    'print JSON, with new ObjectMapper().writeValueAsString(event) of Jackson',
  ],
  [
    'objects that a program printed, with values that have no text',
    /[{(]\s*(?:'\w+'\s*:|\w+: |:\w+\s*=>|\w+=)/,
    'print JSON, with json.dumps(event, default=str) in Python or JSON.stringify(event) in JavaScript',
  ],
];

/**
 * Returns an error message if the file is in an unsupported format, such as YAML or an SQL dump.
 * Returns null if it does not recognize the format.
 *
 * @param all the start of the file
 */
export function describeUnsupportedForm(all: string): string | null {
  const text = all.slice(0, MAX_SEARCHED_LENGTH);
  const [what, , fix] = FORMS.find(([, beginning]) => beginning.test(text)) ?? [];
  return what === undefined ? describeTable(text) : `expected a history, got ${what}; ${fix}`;
}

/** Whether two lines are rows of the same width, with numbers or dates. The second may be missing. */
function areRows(first: string, second: string): boolean {
  return DELIMITERS.some((delimiter) => {
    const [cells, next] = [first, second || first].map((line) => splitRow(line, delimiter) ?? []);
    const numbers = cells?.filter((cell) => /^\s*\d[\d.:TZ+ -]*\s*$/.test(cell)) ?? [];
    return numbers.length >= 2 && cells?.length === next?.length && !/^\s*[[({]/.test(first);
  });
}

/** Says which column a table lacks, or that it has no header. Null if the text is no table. */
function describeTable(text: string): string | null {
  const [first = '', second = ''] = text.split('\n').filter((line) => !isBeforeTable(line));
  const header = parseHeader(first);
  if (header === null && areRows(first, second)) return `expected a history, got ${NO_HEADER}`;
  if (header === null || second.split(header.delimiter).length < header.columns.length) return null;
  const has = (names: RegExp) => header.columns.some((name) => names.test(name));
  if (!has(/^f$/i)) return 'the table has no column f, for the name of the operation';
  return has(/^(?:type|callAt)$/i) ? null : 'the table has no column callAt, and none called type';
}
