import { expect, test } from 'vitest';
import { InputBuffer, PendingInput } from './input-buffer.ts';

test('input that exceeds one instruction arrives in order, even if a character is split', () => {
  const pending = new PendingInput();
  const target = Buffer.alloc(7);
  const parts: Buffer[] = [];
  const move = () => parts.push(Buffer.from(target.subarray(0, pending.moveTo(target))));
  pending.add('ä\n');
  move();
  pending.add('€€€€\n');
  move();
  pending.add('b\n');
  while (!pending.isEmpty) move();
  expect(parts.map(({ length }) => length)).toEqual([3, 7, 7, 1]);
  expect(Buffer.concat(parts).toString()).toBe('ä\n€€€€\nb\n');
});

test('take joins parts, and leaves what exceeds its limit', () => {
  const input = new InputBuffer();
  input.add(Buffer.from('abc'));
  input.add(Buffer.from('defg'));
  expect([4, 2, 2, 2].map((limit) => String(input.take(limit)))).toEqual(['abcd', 'ef', 'g', '']);
});
