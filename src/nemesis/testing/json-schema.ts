import { z } from 'zod';
import { FAULT_TYPES } from '../faults/list.ts';
import { FAULT_KEYS, scenarioFile } from '../scenario/file-schema.ts';

/**
 * The JSON schema of scenario files, for editors. It also allows short forms such as `crash:
 * leader`.
 */
export function scenarioSchema(): object {
  const schema = z.toJSONSchema(scenarioFile, { io: 'input' }) as unknown as FileSchema;
  const { properties } = schema.$defs.step;
  for (const kind of FAULT_KEYS) {
    const fields = properties[kind];
    const { mainField = 'target' } = FAULT_TYPES[kind];
    const main = fields?.properties?.[mainField];
    const short =
      kind === 'own' ? [] : mainField === 'target' ? [main] : [main, { type: 'string' }];
    properties[kind] = { description: FAULT_TYPES[kind].describe, anyOf: [...short, fields] };
  }
  const { expect } = schema.properties;
  return {
    ...schema,
    title: 'A scenario for splitbrain',
    properties: { ...schema.properties, expect: { anyOf: [expect.items, expect] } },
  };
}

/** The parts of the JSON Schema of scenario files that we amend. */
interface FileSchema {
  readonly $defs: { readonly step: { readonly properties: Record<string, FieldsSchema> } };
  readonly properties: { readonly expect: { readonly items: object } };
}

/** The JSON Schema of one kind of step. */
interface FieldsSchema {
  readonly properties?: Readonly<Record<string, object>>;
  readonly [key: string]: unknown;
}
