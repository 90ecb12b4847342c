import { uptime as systemUptime } from 'node:os';
import { expect, test } from 'vitest';
import { skipsWithoutLinux } from '../../../base/testing/skip.ts';
import { Uptime } from './uptime.ts';

test.skipIf(skipsWithoutLinux('/proc/uptime'))('reads the uptime of the kernel', () => {
  const uptime = Uptime.open();
  if (uptime === null) throw new Error('expected an uptime, got none');
  const nowMs = uptime.nowMs();
  expect(Math.abs(nowMs - systemUptime() * 1_000)).toBeLessThan(2_000);
  uptime.update();
  expect(uptime.lastReadMs).toBeGreaterThanOrEqual(nowMs);
  expect(uptime.bootId).toMatch(/^[0-9a-f-]{36}$/);
  uptime.close();
  expect(uptime.nowMs()).toBe(uptime.lastReadMs);
});
