import { expect, test } from 'vitest';
import { setUpStore } from './set-up-store.ts';

const NODES = ['a', 'b'].map((name) => ({
  name,
  host: '127.0.0.1',
  port: 1,
  settings: {},
  nodes: [],
}));
const { signal } = new AbortController();

test('a store is set up on the first node that can do it, even after several attempts', async () => {
  const asked: string[] = [];
  const setup = async ({ name }: { readonly name: string }) => {
    if (asked.push(name) < 4) throw new Error('no leader');
  };
  await setUpStore({ setup }, NODES, 60_000, signal);
  expect(asked).toEqual(['a', 'b', 'a', 'b']);
});

test('a setup that always fails is reported with the error of each node', async () => {
  const setup = ({ name }: { readonly name: string }) => {
    if (name === 'a') throw new Error('no leader');
    return new Promise(() => {});
  };
  await expect(setUpStore({ setup }, NODES, 3, signal)).rejects.toThrow(
    /setup failed on every node .* a: no leader; b: timeout\. .* raise 'timeouts.setup'/,
  );
});
