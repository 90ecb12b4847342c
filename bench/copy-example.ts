import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';

/**
 * Writes a changed `splitbrain.yaml` for the compose file and the client of an example.
 *
 * @param version the only value of the setting `version`. `a..b` is the upgrade of its claims
 * @returns the new folder, for `--system`
 */
export function copyExample(source: string, copy: string, version: string): string {
  const definition = parse(readFileSync(join(source, 'splitbrain.yaml'), 'utf8'));
  const text = stringify({
    ...definition,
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
