import { expect, test } from 'vitest';
import { setUpStore } from './start-cluster.ts';

const NODES = ['a', 'b'].map((name) => ({ name, host: '127.0.0.1', port: 1 }));
const { signal } = new AbortController();

test('a store is set up on the first node that can do it, even after several attempts', async () => {
  const asked: string[] = [];
  const setUp = async ({ name }: { readonly name: string }) => {
    asked.push(name);
    return asked.length < 4 ? 'no leader' : null;
  };
  await setUpStore({ setUp }, NODES, 4001, signal);
  expect(asked).toEqual(['a', 'b', 'a', 'b']);
});

test('a setup that always fails is reported with the error of each node', async () => {
  const setUp = async ({ name }: { readonly name: string }) => `no ${name}`;
  await expect(setUpStore({ setUp }, NODES, 4001, signal, 0)).rejects.toThrow(
    "the client's setup failed on port 4001 of every node. a: no a; b: no b",
  );
});
