import type { z } from 'zod';

/** Plain words for the types that the schema library names in its own terms. */
const TYPES: Readonly<Record<string, string>> = {
  string: 'text',
  number: 'a number without quotes',
  array: 'a list',
  object: 'keys and values',
  record: 'keys and values',
};

/** Says what a field of a scenario file must be, unless the field has a message of its own. */
export function describeExpected(issue: z.core.$ZodRawIssue): string | undefined {
  switch (issue.code) {
    case 'invalid_type':
      return `expected ${TYPES[issue.expected] ?? issue.expected}`;
    case 'invalid_value':
      return `expected one of ${issue.values.map((value) => `'${String(value)}'`).join('|')}`;
    case 'too_small':
      return describeLimit(issue.origin, `${issue.inclusive ? '>=' : '>'}${issue.minimum}`);
    case 'too_big':
      return describeLimit(issue.origin, `${issue.inclusive ? '<=' : '<'}${issue.maximum}`);
    default:
      return undefined;
  }
}

function describeLimit(type: string, limit: string): string {
  if (type === 'string') return 'expected text';
  return type === 'array'
    ? `expected array to have ${limit} items`
    : `expected ${type} to be ${limit}`;
}
