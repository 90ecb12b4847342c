import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';

/** What differs in a copy. A key that is undefined is left out. */
interface Changes {
  /** The only value of the setting `version`. A night tests the first value of each setting. `a..b` is the upgrade of its claims. */
  readonly version: string;
  readonly speed?: undefined;
  readonly workload?: undefined;
}

/**
 * Writes a changed `splitbrain.yaml` for the compose file and the client of an example.
 *
 * @returns the new folder, for `--system`
 */
export function copyExample(source: string, copy: string, { version, ...keys }: Changes): string {
  const definition = parse(readFileSync(join(source, 'splitbrain.yaml'), 'utf8'));
  const text = stringify({
    ...definition,
    ...keys,
    compose: join(source, definition.compose),
    client: join(source, definition.client),
    settings: { ...definition.settings, version: version.split('..') },
    claims: definition.claims?.map((claim: object) =>
      'upgrade' in claim ? { ...claim, upgrade: `version=${version}` } : claim,
    ),
  });
  mkdirSync(copy, { recursive: true });
  writeFileSync(join(copy, 'splitbrain.yaml'), text);
  return copy;
}
