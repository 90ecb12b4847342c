/** A form that is not read, and how its program writes one that is. */
interface Form {
  readonly what: string;
  /** How the text begins, or what is near its beginning. */
  readonly beginning: RegExp;
  readonly fix: string;
}

const TYPE = `["']?:?invoke["']?`;
/** In characters. */
const BEGINNING = 4_000;

/** What is left of an object that began in another file, as after `split`. To skip it would lose an event. */
export const END_OF_OBJECT: RegExp = /^[^{\n]*\}/;

const FORMS: readonly Form[] = [
  {
    what: 'the end of an event that began in another file',
    beginning: END_OF_OBJECT,
    fix: 'name both files, or delete the first line',
  },
  {
    what: 'a table that mysql printed',
    beginning: /^\+-[-+]+\+\s*\n\|/,
    fix: 'write it with mysql --batch',
  },
  {
    what: 'a table that psql printed',
    beginning: /^[^\n]*\|[^\n]*\n-+\+[-+]+\s*\n/,
    fix: 'write it with psql --csv',
  },
  {
    what: 'a table in Markdown',
    beginning: /(?:^|\n)[^\n|]*\|[^\n]*\n[ \t]*\|?[ \t]*:?-+:?[ \t]*\|[-:| \t]*(?:\r?\n|$)/,
    fix: 'save it as CSV',
  },
  {
    what: 'a table that console.table printed',
    beginning: /^┌─/,
    fix: 'print each event with console.log(JSON.stringify(event))',
  },
  {
    what: 'a dump of a database',
    beginning: /^(?:--[^\n]*\n|\s)*(?:COPY|INSERT INTO|CREATE TABLE|SET)\s/i,
    fix: "write the table as CSV, with psql --csv -c 'SELECT …' or mysql --batch -e 'SELECT …'",
  },
  {
    what: 'YAML',
    // A list of maps, also as a member; or several documents.
    beginning:
      /^(?:(?:---)?[ \t\r]*\n|#[^\n]*\n)*(?:["']?\w+["']?:(?:[ \t][^\n]*)?\r?\n(?:[^\n]*\n)*?[ \t]*)?(?:-\s+\{?\s*["']?\w+["']?:\s|(?<=\n)---\s*\n)/,
    fix: "write JSON, as yq -o json '.' does",
  },
  {
    what: 'a table of pandas',
    beginning:
      /^\{\s*"(?:columns"\s*:\s*\[|0"\s*:\s*\{|\w+"\s*:\s*\{\s*"0"\s*:|\w+"\s*:\s*\[\s*[^\s{])/,
    fix: "write it with to_json(FILE, orient='records', lines=True)",
  },
  {
    what: 'lists without the names of fields',
    beginning: new RegExp(String.raw`^\[?\s*[[(][^[\]{}()]*${TYPE}[^[\]{}()]*[\])]`),
    fix: 'write objects, such as {"process":0,"type":"invoke","f":"read"}',
  },
  {
    what: 'a table without the names of its columns',
    beginning: /^(?:[^\n,;\t{]*[,;\t])+["']?invoke["']?[,;\t]/,
    fix: 'begin it with a line of names, such as process,type,f,key,value',
  },
  {
    what: 'structs that Go printed, which show no end of a text',
    beginning: /(?:^|[\s&\].\w])\{(?:\w+:\S* \w+:|\w+:[^\s,]+, \w+:|\S+ invoke )/,
    fix: 'print JSON: line, _ := json.Marshal(event); fmt.Println(string(line))',
  },
  {
    what: 'records that Java printed, which show no end of a text',
    beginning: /\w[[{(]\w+=[^\s,]*, \w+=/,
    fix: 'print JSON, with new ObjectMapper().writeValueAsString(event) of Jackson',
  },
  {
    what: 'objects that a program printed, with values that have no text',
    beginning: /[{(]\s*(?:'\w+'\s*:|\w+: |:\w+\s*=>|\w+=)/,
    fix: 'print JSON, with json.dumps(event, default=str) in Python or JSON.stringify(event) in JavaScript',
  },
];

/**
 * Says what a file is in which no event was found, and what to do.
 *
 * @param all how it begins
 * @returns null if its form is not known
 */
export function unreadForm(all: string): string | null {
  const text = all.slice(0, BEGINNING);
  const form = FORMS.find(({ beginning }) => beginning.test(text));
  return form === undefined ? null : `expected a history, got ${form.what}; ${form.fix}`;
}
