import { expect, test } from 'vitest';
import type { EventType } from './event.ts';
import { toOperations } from './operations.ts';

const read = (process: number | string, type: EventType) => ({ process, type, f: 'read' });

test.each([0, 63, 64, 5_000, 2 ** 20, 2 ** 45, 'a'])(
  'process %s can be open, free and retired',
  (process) => {
    const pair = (...types: EventType[]) => toOperations(types.map((type) => read(process, type)));
    expect(() => pair('ok')).toThrow('without a call');
    expect(() => pair('invoke', 'invoke')).toThrow('is open');
    expect(pair('invoke', 'ok', 'invoke', 'info').operations).toHaveLength(2);
    expect(() => pair('invoke', 'ok', 'invoke', 'info', 'invoke')).toThrow('its info of event 3');
  },
);

test('processes do not get in each other’s way while the table grows', () => {
  const processes = Array.from({ length: 300 }, (_, number) => [number, `${number}`]).flat();
  const events = (['invoke', 'ok'] as const).flatMap((type) =>
    processes.map((process) => read(process, type)),
  );
  for (const { callAt, returnAt } of toOperations(events).operations)
    expect(returnAt - callAt).toBe(processes.length);
});
