import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { loadModuleClient } from '../own-store/client/module-client.ts';
import { initSystem } from './init-system.ts';
import { readDefinition } from './read-definition.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);
const composeFile = join(path, 'compose.yaml');

const SERVICES = `
x-db: &db
  image: db:1
  expose: [7000]
services:
  dashboard: { image: dashboard, ports: ['80:80'] }
  db1: { <<: *db, ports: ['127.0.0.1:\${PORT:-9001}:9000/tcp'] }
  db2: { <<: *db, ports: [{ target: 9000, published: 9002 }] }
`;

function init(folder: string, services = SERVICES) {
  writeFileSync(composeFile, services);
  return initSystem(join(path, folder), composeFile);
}

describe('init', () => {
  test('assumes that services with the same image are the nodes, and finds their published port', () => {
    const written = init('my store');
    expect(written).toMatchObject({ nodes: ['db1', 'db2'], port: 9000 });
    expect(readDefinition(join(path, 'my store'))).toMatchObject({
      name: 'my-store',
      composeFile,
      nodes: ['db1', 'db2'],
      port: 9000,
      client: { module: written.clientFile },
    });
  });

  test('writes a client that loads in a CommonJS project', async () => {
    writeFileSync(join(path, 'package.json'), '{"type":"commonjs"}');
    const { clientFile } = init('commonjs');
    expect((await loadModuleClient(clientFile)).name).toBe('client.mjs');
  });

  test('leaves the port empty if the compose file does not name one', () => {
    const written = init('no-port', 'services: {a: {build: .}, b: {build: .}, c: {image: x}}');
    expect(written).toMatchObject({ nodes: ['a', 'b'], port: null });
    const read = () => readDefinition(join(path, 'no-port'));
    expect(read).toThrow('port: expected the port on which a node serves clients');
  });

  test('does not overwrite files', () => {
    const folder = join(path, 'mine');
    mkdirSync(folder);
    writeFileSync(join(folder, 'client.mjs'), 'mine');
    expect(() => init('mine')).toThrow('client.mjs already exists. Choose another folder');
    expect(readFileSync(join(folder, 'client.mjs'), 'utf8')).toBe('mine');
  });

  test.each([
    ['includes others', 'include: [a.yaml]\nservices: {}', 'Merge them into one first'],
    ['has no services', 'x: 1', 'compose.yaml:1: the compose file has no services'],
  ])('refuses a compose file that %s', (_, text, message) => {
    expect(() => init('refused', text)).toThrow(message);
  });
});
