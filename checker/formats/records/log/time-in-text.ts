/** A date with a time, as loggers write it. Go's has slashes. */
const DATE =
  /(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d:\d\d:\d\d(?:[.,]\d{1,9})?)\d* ?(Z|[+-]\d\d(?::?\d\d)?)?(?![\d:])/g;
/** How loggers call the time of a record. */
const NAMES = /^(?:@?(?:time|timestamp|ts)|@t)$/i;

/** The last time in text, which is that of the record behind it; undefined if there is none. */
export function timeIn(text: string): string | undefined {
  const [, year, month, day, time, zone = ''] = [...text.matchAll(DATE)].at(-1) ?? [];
  return year === undefined ? undefined : `${year}-${month}-${day}T${time}${zone}`;
}

/** The names of the members that are probably a record's time. An object may hold it in several forms. */
export function timeMembers(record: object): string[] {
  return Object.entries(record).flatMap(([name, value]) => {
    return NAMES.test(name) && (typeof value !== 'object' || value === null) ? [name] : [];
  });
}
