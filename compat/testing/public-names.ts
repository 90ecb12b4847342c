/** Finds the names on which users' programs, scripts and files can rely. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { z } from 'zod';
import { listCommands } from '../../docs/generator/commands.ts';
import { listMembers } from '../../docs/generator/declarations.ts';
import { findOwnVariables } from '../../docs/generator/environment.ts';
import { listStoredTypes } from '../../docs/generator/files.ts';
import { Source } from '../../docs/generator/source.ts';
import { packageFolder } from '../../src/base/package-folder.ts';
import { scenarioFile } from '../../src/nemesis/scenario/file-schema.ts';

/** The parts of `splitbrain.yaml`, each with some keys that identify its schema. */
const STORE_SCHEMAS = {
  store: ['compose'],
  program: ['node', 'nodes', 'workload'],
  kubernetes: ['connect', 'image'],
  roles: ['replica', 'disk'],
  timeouts: ['operation', 'setup'],
  claims: ['expect', 'evidence'],
  evidence: ['operations', 'time'],
};

/** The lines that `names.txt` must have, sorted. */
export async function listPublicNames(): Promise<string[]> {
  const source = new Source();
  const manifest = JSON.parse(readFileSync(join(packageFolder(), 'package.json'), 'utf8'));
  const commands = (await listCommands()).flatMap(({ name, options }) => [
    `command ${name}`,
    ...options
      .flatMap(([flag, { alias = [] }]) => [flag, alias].flat())
      .map((flag) => `flag ${name} ${flag.length > 1 ? '--' : '-'}${flag}`),
  ]);
  const storeKeys = Object.entries(STORE_SCHEMAS).flatMap(([part, known]) =>
    [...source.findSchemaKeys(...known).keys()].map((key) => `key ${part}.${key}`),
  );
  const names = [
    ...commands,
    ...storeKeys,
    ...listSchemaKeys(z.toJSONSchema(scenarioFile, { io: 'input' }), 'key scenario'),
    ...Object.keys(manifest.exports).map((path) => `entry splitbrain${path.slice(1)}`),
    ...listDeclared(source),
    ...findOwnVariables(source).map((name) => `variable ${name}`),
  ];
  return [...new Set(names)].sort();
}

function listDeclared(source: Source): string[] {
  const entries = source.listExports();
  const types = [...[...entries.values()].flat(), ...listStoredTypes(source)];
  return [
    ...[...entries].flatMap(([entry, all]) => all.map(({ name }) => `export ${entry} ${name}`)),
    ...types.flatMap(({ name, node }) =>
      listMembers(source, node)
        .flatMap((member) => ts.getNameOfDeclaration(member) ?? [])
        .map((member) => `member ${name}.${member.getText()}`),
    ),
  ];
}

function listSchemaKeys(schema: unknown, path: string): string[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const { properties, $defs, ...others } = schema as Record<string, object>;
  return [
    ...Object.entries({ ...properties, ...$defs }).flatMap(([key, inner]) => [
      `${path}.${key}`,
      ...listSchemaKeys(inner, `${path}.${key}`),
    ]),
    ...Object.values(others).flatMap((inner) => listSchemaKeys(inner, path)),
  ];
}
