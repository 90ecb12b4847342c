import { z } from 'zod';
import { CONSISTENCIES } from '../../checker/other-criteria/transactions/consistency.ts';
import { durationMsOf } from '../base/duration.ts';
import { parseWithSchema } from '../base/yaml/parse-with-schema.ts';
import { YamlFile } from '../base/yaml/yaml-file.ts';
import type { RunOption } from '../contract/run-options.ts';
import { CLAIM_ROLES, listByRole } from '../contract/run-options.ts';
import type { System } from '../contract/system.ts';

/** What all kinds of `splitbrain.yaml` have in common. */

/** The default of etcd and others. */
const ELECTION_TIMEOUT = '1s';
/**
 * Below the minimum, stopping a container takes longer than an election. Above the maximum, runs
 * are too short.
 */
const ELECTION_TIMEOUT_MS = { min: 50, max: 60_000 };
const isElectionTimeout = (text: string): boolean => {
  const value = durationMsOf(text) ?? 0;
  return value >= ELECTION_TIMEOUT_MS.min && value <= ELECTION_TIMEOUT_MS.max;
};

/** A clock must not stand still. */
const MAX_DRIFT_PERCENT = 99;

/** Reads `10%` or `500ppm`, in percent. Undefined if the text is neither, or out of range. */
function parseDrift(text: string): number | undefined {
  const [, number, unit] = /^(\d+(?:\.\d{1,4})?(?= ?%)|\d+) ?(%|ppm)$/.exec(text) ?? [];
  const percent = Number(number) / (unit === 'ppm' ? 1e4 : 1);
  return percent <= MAX_DRIFT_PERCENT ? percent : undefined;
}

const MAX_PORT = 65_535;
export const isPort = (text: string): boolean =>
  /^\d+$/.test(text) && Number(text) > 0 && Number(text) <= MAX_PORT;

/** Describes the value of each shared key, as the end of the sentence "expected …". */
const EXPECTED = {
  name: 'a name of letters, digits, dots and dashes, such as etcd',
  electionTimeout:
    'how long nodes wait before they replace a leader that is gone, from 50ms to 60s, such as 1s',
  maxClockDrift: `how much too fast or too slow each clock may run, from 0% to ${MAX_DRIFT_PERCENT}%, such as 10% or 500ppm`,
  snapshotAfter: 'after how many writes a node that is away needs a snapshot, such as 1000',
  consistency: `what it promises instead of linearizability, one of ${CONSISTENCIES.join(', ')}`,
  settings: 'a list of values for each setting, such as reads: [linearizable, serializable]',
} as const;

export const textField = (
  error: string,
  isValid: (value: string) => boolean = (value) => value !== '',
): z.ZodString => z.string(error).refine(isValid, error);

const storeFields = new WeakSet<object>();

/**
 * Gives a key the role `store`: another value of it can fix a bug. All other keys only say how to
 * test.
 */
export function ofStore<Field extends z.ZodType>(field: Field): Field {
  storeFields.add(field);
  return field;
}

export function listStoreKeys(fields: z.ZodRawShape): readonly string[] {
  return Object.entries(fields).flatMap(([key, field]) => (storeFields.has(field) ? key : []));
}

/** The key for an option of runs that is a whole number. */
export function countField({ expected = '', max = Infinity }: RunOption): z.ZodString {
  return textField(expected, (text) => /^[1-9]\d*$/.test(text) && Number(text) <= max);
}

/** The keys that each kind has. */
export const SHARED_FIELDS = {
  name: textField(EXPECTED.name, (name) => /^[\w.-]+$/.test(name)),
  electionTimeout: textField(EXPECTED.electionTimeout, isElectionTimeout).default(ELECTION_TIMEOUT),
  maxClockDrift: textField(
    EXPECTED.maxClockDrift,
    (text) => parseDrift(text) !== undefined,
  ).optional(),
  snapshotAfter: textField(EXPECTED.snapshotAfter, (text) =>
    /^[1-9]\d{0,5}$/.test(text),
  ).optional(),
  settings: ofStore(
    z
      .record(
        z.string(),
        z.array(textField(EXPECTED.settings), EXPECTED.settings).min(1, EXPECTED.settings),
        EXPECTED.settings,
      )
      .optional(),
  ),
  consistency: z.enum(CONSISTENCIES, EXPECTED.consistency).optional(),
  /** Only a night reads them. */
  claims: z.unknown().optional(),
  knownBugs: z.unknown().optional(),
};

/** What a user states about a store, so that faults can be fitted to it. */
export type StatedLimits = Pick<System, 'maxClockDriftPercent' | 'snapshotWrites'>;

/** Reads those limits from the checked keys. */
export function readLimits({
  maxClockDrift = '',
  snapshotAfter,
}: Partial<Record<'maxClockDrift' | 'snapshotAfter', string | undefined>>): StatedLimits {
  return {
    maxClockDriftPercent: parseDrift(maxClockDrift),
    snapshotWrites: snapshotAfter === undefined ? undefined : Number(snapshotAfter),
  };
}

/**
 * Whether a file describes no store, and so has only claims and known bugs of the bundled one. An
 * empty file is a mistake: its author may have meant any store.
 */
export function isAboutBundledStore(file: string): boolean {
  const content = Object(new YamlFile(file).text);
  const { name = 'raft-kv', claims, knownBugs, ...others } = content;
  return Object.keys(content).length > 0 && name === 'raft-kv' && Object.keys(others).length === 0;
}

/** Checks the keys of a `splitbrain.yaml`, and refuses unknown ones. */
export function parseDefinition<Fields extends z.ZodRawShape>(yaml: YamlFile, fields: Fields) {
  for (const { flag } of listByRole(...CLAIM_ROLES)) {
    if (flag in fields || !(flag in Object(yaml.text))) continue;
    throw yaml.error(
      [flag],
      `'${flag}' is a key of a claim. Write: claims: [{ name: …, ${flag}: … }]`,
    );
  }
  return parseWithSchema(
    yaml,
    z.strictObject(fields, 'keys and values, such as name: etcd'),
    yaml.text,
  );
}
