import { z } from 'zod';
import { parseWithSchema } from '../../base/yaml/parse-with-schema.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';

const EXPECTED =
  'the name of each bug with a link, such as { stale-read: https://example.com/issues/12 }';

const link = z.string(EXPECTED).regex(/^https?:\/\/\S+$/i, 'a link that begins with https://');
const file = z.object({ knownBugs: z.record(z.string(), link, EXPECTED).nullish() });

/** The link of each bug that a team knows, by its name. */
export type KnownBugs = ReadonlyMap<string, string>;

/**
 * The `knownBugs` of a `splitbrain.yaml`.
 *
 * @throws UsageError that names the file, the line and the fix
 */
export function readKnownBugs(path: string): KnownBugs {
  const yaml = new YamlFile(path);
  const { knownBugs } = parseWithSchema(yaml, file, { knownBugs: Object(yaml.value).knownBugs });
  const entries = Object.entries(knownBugs ?? {});
  return new Map(entries.map(([name, url]) => [name.trim().toLowerCase(), url]));
}
