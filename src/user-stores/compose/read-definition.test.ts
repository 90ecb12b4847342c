import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { UsageError } from '../../base/errors.ts';
import { getPort, hasClients, hasDisk } from '../../base/roles.ts';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { deriveTimeouts } from '../common/timeouts.ts';
import { readDefinition } from './read-definition.ts';

const { path: folder, remove } = temporaryFolder();
afterAll(remove);
writeFileSync(join(folder, 'compose.yaml'), 'services: {db1: {}, db2: {}, dashboard: {}}');
writeFileSync(join(folder, 'client.js'), '');
const file = join(folder, 'splitbrain.yaml');

const GOOD = `name: db
compose: compose.yaml
nodes: [db1, db2]
port: 2379
client: client.js
settings:
  reads: [safe, 1.0, on]
`;

function read(text: string, path = folder) {
  writeFileSync(file, text);
  return readDefinition(path);
}

/** The error message, without the folder's path. */
function errorOf(text: string): string {
  try {
    read(text);
  } catch (error) {
    if (error instanceof UsageError) return error.message.replaceAll(`${folder}/`, '');
    throw error;
  }
  return 'no error';
}

describe('splitbrain.yaml', () => {
  test('is read from the folder or by its own path, with setting values as they are written', () => {
    const definition = read(GOOD);
    expect(definition).toEqual({
      name: 'db',
      folder,
      composeFile: join(folder, 'compose.yaml'),
      nodes: ['db1', 'db2'],
      port: 2379,
      client: { module: join(folder, 'client.js') },
      electionTimeoutMs: 1000,
      timeouts: deriveTimeouts(1000),
      settings: { reads: ['safe', '1.0', 'on'] },
    });
    expect(read(GOOD, file)).toEqual(definition);
  });

  test('can name several compose files, and nodes from any of them', () => {
    writeFileSync(join(folder, 'more.yaml'), 'services: {db3: {}}');
    const several = GOOD.replace('compose.yaml', '[compose.yaml, more.yaml]');
    expect(read(several.replace('db2]', 'db3]'))).toMatchObject({
      composeFile: join(folder, 'compose.yaml'),
      overrideFiles: [join(folder, 'more.yaml')],
    });
    expect(errorOf(several.replace('more', 'less'))).toContain(
      ':2: compose: less.yaml does not exist',
    );
  });

  test('can seal the run, and list what it may still reach', () => {
    expect(read(`${GOOD}outside: []`).outside).toEqual([]);
    expect(read(`${GOOD}outside: [10.0.0.5:443]`).outside).toEqual([
      { host: '10.0.0.5', port: 443 },
    ]);
    expect(errorOf(`${GOOD}outside: [https://a.example]`)).toMatch(
      /:8: outside.*a list of what a run may reach/,
    );
  });

  test('can name a command instead of a module', () => {
    const command = 'command: python3 client.py';
    const { client } = read(GOOD.replace('client: client.js', command));
    expect(client).toEqual({ command: 'python3 client.py', offers: [] });
    const leads = read(GOOD.replace('client: client.js', `${command}\noffers: [leads]`));
    expect(leads.client).toEqual({ command: 'python3 client.py', offers: ['leads'] });
  });

  test('can say how long an election takes', () => {
    const slow = read(GOOD.replace('settings:', 'electionTimeout: 1.5s\nsettings:'));
    expect(slow.electionTimeoutMs).toBe(1500);
  });

  test('can give nodes roles, which add up', () => {
    const definition = read(
      `${GOOD.replace('db2]', 'db2, dashboard]')}roles:
  back: { nodes: [dashboard, db2], disk: false }
  standbys: { nodes: [db2], port: 2380, clients: false }
  viewers: { nodes: [dashboard], port: none }`,
    );
    const describeNode = (node: number) =>
      [getPort, hasClients, hasDisk].map((ask) => ask(definition, node));
    expect([1, 2, 3].map(describeNode)).toEqual([
      [2379, true, true],
      [2380, false, false],
      [null, false, false],
    ]);
  });

  test.each([
    ['a: { nodes: [dashboard] }', "roles.a: 'dashboard' is not one of the nodes (db1, db2). Add"],
    ['leader: { nodes: [db1] }', "'leader' already has a meaning in scenarios"],
    ['db2: { nodes: [db1] }', "'db2' already has a meaning in scenarios"],
    ['a: { nodes: [db1], disk: no }', 'roles.a.disk: expected true or false, got "no"'],
    ['a: { nodes: [db1], client: false }', "roles.a: there is no key 'client'"],
    ['a: { port: 1 }', "'roles.a.nodes' is missing. Add the nodes that"],
    ['a: { nodes: [db1, db2], clients: false }', 'no node has clients'],
    ['a: { nodes: [db1], port: none, clients: true }', 'without a port cannot have clients'],
    [
      'a: { nodes: [db1], port: 1 }, b: { nodes: [db1], port: 2 }',
      "roles.b: db1 already has 'port: 1' from a",
    ],
  ])('with the roles { %s } causes an error', (roles, message) => {
    const error = errorOf(`${GOOD}roles: { ${roles} }`);
    expect(error).toMatch(/^splitbrain.yaml:8: /);
    expect(error).toContain(message);
  });

  const mistakes: readonly [what: string, from: string, to: string, message: string][] = [
    ['a syntax error', 'port: 2379', 'port: 1: 2', '4: Nested mappings are not allowed'],
    ['a key given twice', 'port: 2379', 'name: x', "4: the key 'name' appears twice. Remove one."],
    [
      'an unknown key',
      'port',
      'prot',
      "4: there is no key 'prot'. Did you mean 'port'? The keys are: name, compose, nodes",
    ],
    ['a missing key', 'port: 2379', '', "1: 'port' is missing. Add the port on which"],
    ['an empty value', '2379', '', '4: port: expected the port on which a node serves clients'],
    ['a port too high', '2379', '99999', 'such as 2379, got "99999"'],
    ['a name with a slash', 'name: db', 'name: a/b', '1: name: expected a name of letters'],
    ['one node without a list', '[db1, db2]', 'db1', '3: nodes: expected a list of services'],
    ['a node listed twice', '[db1, db2]', '[db1, db1]', "3: nodes: 'db1' is listed twice"],
    [
      'an unknown service on a separate line',
      '[db1, db2]',
      '\n  - db1\n  - db3',
      "5: nodes: compose.yaml has no service 'db3'. It has: db1, db2, dashboard",
    ],
    ['a missing compose file', 'compose.yaml', 'no.yaml', '2: compose: no.yaml does not exist'],
    ['a missing client', 'client.js', 'no.js', '5: client: no.js does not exist'],
    ['no client at all', 'client: client.js', '', "1: 'client' is missing. Add the path"],
    ['two clients', 'port: 2379', 'port: 1\ncommand: x', "5: both 'client' and 'command' are set"],
    ['offers of a module', 'port: 2379', 'port: 1\noffers: [leads]', "5: 'offers' is only for a"],
    ['an unknown offer', 'port: 2379', 'port: 1\noffers: [x]', '5: offers: expected the optional'],
    [
      'an election timeout without a unit',
      'settings:',
      'electionTimeout: 1000\nsettings:',
      '6: electionTimeout: expected how long nodes wait before they replace a leader that is gone, from 50ms to 60s, such as 1s, got "1000"',
    ],
    ['a setting without a list', '[safe, 1.0, on]', 'safe', '7: settings.reads: expected a list'],
  ];
  for (const [what, from, to, message] of mistakes) {
    test(`with ${what} causes an error with file, line and fix`, () => {
      expect(errorOf(GOOD.replace(from, to))).toContain(`splitbrain.yaml:`);
      expect(errorOf(GOOD.replace(from, to))).toContain(message);
    });
  }

  test('that is not a map causes an error', () => {
    expect(errorOf('- a\n')).toBe(
      'splitbrain.yaml:1: expected keys and values, such as name: etcd',
    );
    expect(errorOf('')).toContain('splitbrain.yaml:1: ');
  });

  test('that does not exist causes an error with the command that writes one', () => {
    const empty = join(folder, 'empty');
    mkdirSync(empty);
    expect(() => readDefinition(empty)).toThrow(/does not exist\. To write one, run: .* init /);
  });
});
