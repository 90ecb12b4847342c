import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import type { Link } from '../../../contract/system.ts';
import { PodLinks } from './links.ts';

const NODES = [1, 2, 3];
const node = fc.constantFrom(...NODES);
const link = fc.record({
  from: node,
  to: node,
  carries: fc.constantFrom('requests', 'replies', 'both'),
});
const change = fc.tuple(link, fc.constantFrom('cut', 'heal'));

test('both ends of a link drop the same, and the last change of each part counts', () => {
  const property = fc.property(fc.array(change), fc.subarray(NODES), (changes, crashed) => {
    const pods = NODES.map((id) => ({
      addresses: [`10.0.0.${id}`],
      isCrashed: crashed.includes(id),
      connect: async () => null,
    }));
    const links = new PodLinks(new Map(pods.map((pod, i) => [i + 1, pod])), []);
    for (const [each, how] of changes) links.set([each], how);
    for (const from of NODES) {
      for (const { node: to, lostTo } of links.listPeers(from)) {
        const isCut = (part: string) =>
          changes.findLast(
            ([each]) =>
              each.from === from && each.to === to && [part, 'both'].includes(each.carries),
          )?.[1] === 'cut';
        const isDead = crashed.includes(from) || crashed.includes(to);
        expect(lostTo).toEqual(['requests', 'replies'].filter((part) => isDead || isCut(part)));
        expect(links.listPeers(to).find((peer) => peer.node === from)?.lostFrom).toEqual(lostTo);
      }
    }
  });
  fc.assert(property, { seed: 1 });
});

test('a cut link of a client loses its replies, and healing closes that connection only', async () => {
  const echo = createServer((socket) => socket.pipe(socket));
  await once(echo.listen(0, '127.0.0.1'), 'listening');
  const { port } = echo.address() as AddressInfo;
  const toNode: ReturnType<typeof connect>[] = [];
  const connectToNode = async () => toNode[toNode.push(connect(port, '127.0.0.1')) - 1] ?? null;
  const links = new PodLinks(
    new Map([[1, { addresses: [], isCrashed: false, connect: connectToNode }]]),
    ['c1', 'c2'],
  );
  onTestFinished(() => {
    links.close();
    echo.close();
  });
  await links.listen();
  const open = async (host: 'c1' | 'c2') => {
    const socket = connect(links.getPort(host, 1), '127.0.0.1');
    socket.write('first');
    expect(`${await once(socket, 'data')}`).toBe('first');
    return socket;
  };
  const cutOff = await open('c1');
  const other = await open('c2');
  const replies: Link[] = [{ from: 1, to: 'c1', carries: 'replies' }];
  links.set(replies, 'cut');
  const received: string[] = [];
  cutOff.on('data', (bytes) => received.push(`${bytes}`)).write('lost');
  await once(toNode[0] ?? echo, 'data');
  expect(links.countRequests(1)).toEqual({ c1: 2, c2: 1 });
  links.set(replies, 'heal');
  await once(cutOff, 'close');
  expect(received).toEqual([]);
  other.write('second');
  expect(`${await once(other, 'data')}`).toBe('second');
});
