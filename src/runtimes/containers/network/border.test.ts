import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withFakeDocker } from '../engine/testing/fake-docker.ts';
import { Border } from './border.ts';

/** Saves the commands for holders, and has a name server that was asked for two names. */
const DOCKER = `case $1 in
  exec) while IFS= read -r line; do echo "$line" >>"$FOLDER/commands"; done; echo '{}' ;;
  logs) echo '172.18.0.2 gone.localhost'; echo '172.18.0.2 other.test' ;;
esac`;
const host = {
  service: 'n1',
  holder: 'h',
  container: 'c',
  network: 'n',
  names: [],
  isInternal: false,
  address: '172.18.0.2',
};
const bridge = { range: '172.18.0.0/16', gateway: '172.18.0.1', toxiproxy: '', hosts: [host] };
const ownCopy = {
  ports: [{ port: 27_401, protocol: 'tcp', service: 'n1', target: 80 }],
  addresses: ['172.19.0.2', 'fd00::2'],
};

test('where only a container knows this machine, the own copy is refused there before any list', () =>
  withFakeDocker(DOCKER, async (folder) => {
    const outside = ['host.docker.internal', '172.19.0.0/16'].map((host) => ({ host, port: null }));
    const askEngine = async () => '192.168.5.2 host.docker.internal\n';
    await new Border(bridge, { outside, ownCopy, askEngine }, null).close();
    const commands = readFileSync(join(folder, 'commands'), 'utf8');
    expect(commands).toContain("echo '192.168.5.2 host.docker.internal' >>/etc/hosts");
    expect(commands.match(/^ip daddr (192\.168\.5|172\.19|fd00).*/gm)).toEqual([
      'ip daddr 192.168.5.2 tcp dport { 27401 } goto own_copy',
      'ip daddr 172.19.0.2 goto own_copy',
      'ip daddr 192.168.5.2 goto allowed',
      'ip daddr 172.19.0.0/16 goto allowed',
    ]);
  }));

test('a listed name that a service could not look up is reported as such', () =>
  withFakeDocker(DOCKER, async () => {
    const policy = {
      outside: [{ host: 'gone.localhost', port: null }],
      ownCopy,
      askEngine: async () => '',
    };
    const border = new Border(bridge, policy, { container: 'names', address: '' });
    expect(await border.listConnections()).toEqual([
      { from: 'n1', address: 'gone.localhost', refusal: 'no address' },
      { from: 'n1', address: 'other.test', refusal: 'not listed' },
    ]);
  }));
