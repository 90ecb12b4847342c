import type { YAMLError } from 'yaml';

/** For problems that the library describes in words of the YAML standard. */
const MESSAGES: Partial<Record<YAMLError['code'], string>> = {
  KEY_OVER_1024_CHARS:
    'a key has more than 1,024 characters, which is the limit in YAML. Shorten it.',
  MULTILINE_IMPLICIT_KEY: 'expected a key, a colon and a space, such as name: value',
  NON_STRING_KEY: 'expected text as a key. Put it into quotes.',
  TAG_RESOLVE_FAILED: 'tags such as !!binary are not supported. Write the value itself.',
};

export function messageFor({ code, message }: YAMLError): string {
  return MESSAGES[code] ?? message;
}
