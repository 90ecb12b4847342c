import { expect, it } from 'vitest';
import { Random } from '../../base/random.ts';
import { Ambush } from './ambush.ts';
import { VirtualTime } from './virtual-time.ts';

/** Node 2 does something rare ten times during an ambush. */
function ambushed(isUp: boolean) {
  const virtualTime = new VirtualTime();
  const calls: string[] = [];
  const ambush = new Ambush(new Random(1), virtualTime, {
    crash: (node) => {
      if (isUp) calls.push(`crash ${node}`);
      return isUp;
    },
    restart: (node) => calls.push(`restart ${node}`),
    reconnect: () => {},
  });
  ambush.begin([1, 2, 3]);
  for (let i = 0; i < 10; i++) {
    ambush.noticed(2, 'snapshot');
    virtualTime.advance(50e6);
  }
  virtualTime.advance(1e9);
  return { hit: ambush.end(), calls: calls.slice(0, 2) };
}

it('kills a node that does something rare, and restarts it', () => {
  expect(ambushed(true)).toEqual({ hit: [2], calls: ['crash 2', 'restart 2'] });
});

it('does not restart a node that another fault has taken down', () => {
  expect(ambushed(false)).toEqual({ hit: [], calls: [] });
});

/** What happens in the second after node 2 has voted for node 1, for 40 seeds. */
function afterVotes(): readonly (readonly { readonly call: string; readonly atMs: number }[])[] {
  return Array.from({ length: 40 }, (_, seed) => {
    const virtualTime = new VirtualTime();
    const calls: { call: string; atMs: number }[] = [];
    const note = (call: string) => calls.push({ call, atMs: virtualTime.nowNs() / 1e6 }) > 0;
    const ambush = new Ambush(new Random(seed), virtualTime, {
      crash: (node) => note(`crash ${node}`),
      restart: (node) => note(`restart ${node}`),
      reconnect: (from, to) => note(`reconnect ${from}>${to}`),
    });
    ambush.begin([1, 2, 3]);
    ambush.noticedVote(2, 1);
    virtualTime.advance(1e9);
    return calls;
  }).filter((calls) => calls.length > 0);
}

it('kills most voters at once, and restarts them before their candidate connects again', () => {
  const runs = afterVotes();
  expect(runs.length).toBeGreaterThan(20);
  for (const [crash, reconnect, restart] of runs) {
    expect([crash?.call, reconnect?.call, restart?.call]).toEqual([
      'crash 2',
      'reconnect 1>2',
      'restart 2',
    ]);
    expect(crash?.atMs).toBeLessThan(1);
    expect(restart?.atMs).toBeLessThan(41);
  }
});

it('kills some nodes again while they start', () => {
  const again = afterVotes().filter((calls) => calls.length > 3);
  expect(again.length).toBeGreaterThan(2);
  for (const [, , restart, crash, second] of again) {
    expect([crash?.call, second?.call]).toEqual(['crash 2', 'restart 2']);
    expect((crash?.atMs ?? 0) - (restart?.atMs ?? 0)).toBeLessThan(30);
  }
});

it('kills nodes before their next call to the disk, sometimes all at once, and restarts each', () => {
  const sizes = Array.from({ length: 100 }, (_, seed) => {
    const virtualTime = new VirtualTime();
    const down = new Set<number>();
    const ambush = new Ambush(new Random(seed), virtualTime, {
      crash: (node) => down.add(node).size > 0,
      restart: (node) => down.delete(node),
      reconnect: () => {},
    });
    ambush.begin([1, 2, 3]);
    ambush.noticedDisk(2, 'rename', false);
    const { size } = down;
    virtualTime.advance(1e9);
    expect(down.size).toBe(0);
    return size;
  });
  expect(new Set(sizes)).toEqual(new Set([0, 1, 3]));
});
