import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { linkLog } from '../../../base/link-log.ts';
import { Random } from '../../../base/random.ts';
import { SimNetwork } from '../network.ts';
import { VirtualTime } from '../virtual-time.ts';
import { BoundedFile } from './bounded-file.ts';
import { MessageFiles } from './message-files.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-records-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const read = (name: string) => readFileSync(join(folder, name), 'utf8');

test('a bounded file keeps the last lines, in order', () => {
  const file = new BoundedFile(join(folder, 'many'), 1000);
  for (let i = 0; i < 5000; i++) file.write(`${i}\n`);
  file.close();
  const kept = read('many');
  expect(readdirSync(folder)).toEqual(['many']);
  expect(kept.length).toBeGreaterThanOrEqual(1000);
  expect(kept.length).toBeLessThan(2100);
  const numbers = kept.trim().split('\n').map(Number);
  expect(numbers).toEqual(numbers.map((_, i) => 5000 - numbers.length + i));
});

test('a name replaces no file, and never leaves the folder or takes a number', () => {
  writeFileSync(join(folder, '1.log'), 'node');
  writeFileSync(join(folder, 'app.log'), 'service');
  for (const name of ['app', '2', '../up', 'a/b', '.hidden', '', 'db-0']) {
    linkLog(join(folder, '1.log'), name);
  }
  linkLog(join(folder, '3.log'), 'silent');
  expect(readdirSync(folder)).toEqual(['1.log', 'app.log', 'db-0.log']);
  expect([read('app.log'), read('db-0.log')]).toEqual(['service', 'node']);
});

test.each(['sendMessage', 'sendInOrder'] as const)(
  '%s: a message is recorded as lost if and only if no copy of it can arrive',
  (method) => {
    const virtualTime = new VirtualTime();
    const network = new SimNetwork(virtualTime, new Random(1));
    const files = new MessageFiles(folder, () => virtualTime.nowNs());
    const links = [{ from: 1, to: 2, carries: 'requests' }] as const;
    const random = new Random(2);
    const arrivals: { time: number; id: number }[] = [];
    let isUp = true;
    const faults = [
      () => network.block(links),
      () => network.unblock(links),
      () => network.hold(links),
      () => network.release(links),
      () => network.holdType(links, 'a'),
      () => network.releaseType(links, 'a'),
      () => network.disturb(links, { dropPercent: 20, duplicatePercent: 40, reorderMs: 30 }),
      () => {
        isUp = !isUp;
      },
    ];
    const count = 10_000;
    for (let id = 1; id <= count; id++) {
      if (random.chance(5)) random.pick(faults)();
      const message = files.addMessage(id, 'n1', 'n2', '{}');
      const deliver = () => {
        message.delivered(isUp);
        if (isUp) arrivals.push({ time: virtualTime.nowNs(), id });
      };
      if (method === 'sendMessage') network.sendMessage(1, 2, 'requests', deliver, 'a', message);
      else network.sendInOrder(1, 2, 'requests', '', deliver, 'a', message);
      virtualTime.advance(1e6);
    }
    network.heal();
    virtualTime.advance(10e9);
    files.close();
    const lines = read('arrivals.jsonl').trim().split('\n');
    const fates = lines.map((line) => JSON.parse(line));
    expect(fates.filter(({ lost }) => !lost)).toEqual(arrivals);
    const lostIds = fates.filter(({ lost }) => lost).map(({ id }) => id);
    const arrivedIds = new Set(arrivals.map(({ id }) => id));
    expect([...lostIds, ...arrivedIds].sort((a, b) => a - b)).toEqual(
      Array.from({ length: count }, (_, i) => i + 1),
    );
    expect(Math.min(lostIds.length, arrivals.length - arrivedIds.size)).toBeGreaterThan(20);
  },
);
