import { describe, expect, it } from 'vitest';
import type { Value } from '../../kv/command.ts';
import type { ClientRequest } from '../protocol.ts';
import { checkRequest, MAX_KEY_LENGTH, MAX_VALUE_DEPTH } from './request-check.ts';

/** The error code for anything that may arrive over a socket, whatever its type. */
function codeOf(request: unknown): string | null {
  return checkRequest(request as ClientRequest)?.[0] ?? null;
}

function nested(levels: number): Value {
  let value: Value = 1;
  for (let level = 0; level < levels; level++) value = level % 2 === 0 ? [value] : { a: value };
  return value;
}

describe('accepts a valid request', () => {
  it.each([
    { command: { op: 'open' } },
    { command: { op: 'get', key: '' } },
    { command: { op: 'delete', key: 'x' }, session: 1, seq: 1 },
    { command: { op: 'put', key: 'x', value: null }, session: 7, seq: 9 },
    { command: { op: 'put', key: 'x', value: 0 } },
    { command: { op: 'put', key: 'x', value: '' } },
    { command: { op: 'append', key: 'x', value: false } },
    { command: { op: 'cas', key: 'x', from: null, to: '' } },
    { command: { op: 'put', key: 'x'.repeat(MAX_KEY_LENGTH), value: 1 } },
    { command: { op: 'put', key: 'x', value: nested(MAX_VALUE_DEPTH) } },
  ])('%#: $command.op', (request) => {
    expect(codeOf(request)).toBeNull();
  });
});

describe('refuses as bad_request', () => {
  it.each([
    ['nothing', null],
    ['a string', 'get x'],
    ['no command', {}],
    ['a command that is null', { command: null }],
    ['a command that is a string', { command: 'get' }],
    ['no op', { command: { key: 'x' } }],
    ['an unknown op', { command: { op: 'increment', key: 'x' } }],
    ['an op that is a property of every object', { command: { op: 'constructor', key: 'x' } }],
    ['no key', { command: { op: 'get' } }],
    ['a key that is a number', { command: { op: 'get', key: 1 } }],
    ['put without a value', { command: { op: 'put', key: 'x' } }],
    ['append without a value', { command: { op: 'append', key: 'x' } }],
    ['cas without from', { command: { op: 'cas', key: 'x', to: 1 } }],
    ['cas without to', { command: { op: 'cas', key: 'x', from: 1 } }],
    ['a session without seq', { command: { op: 'open' }, session: 1 }],
    ['seq without a session', { command: { op: 'open' }, seq: 1 }],
    ['session 0', { command: { op: 'open' }, session: 0, seq: 1 }],
    ['seq 0', { command: { op: 'open' }, session: 1, seq: 0 }],
    ['a session that is a string', { command: { op: 'open' }, session: '1', seq: 1 }],
    ['a seq that is not an integer', { command: { op: 'open' }, session: 1, seq: 1.5 }],
    ['a seq beyond the safe integers', { command: { op: 'open' }, session: 1, seq: 2 ** 53 }],
    ['an infinite number', { command: { op: 'put', key: 'x', value: JSON.parse('[1e999]') } }],
    ['a value too deep', { command: { op: 'put', key: 'x', value: nested(MAX_VALUE_DEPTH + 1) } }],
    ['a cas too deep', { command: { op: 'cas', key: 'x', from: 1, to: nested(100_000) } }],
  ])('%s', (_what, request) => {
    expect(codeOf(request)).toBe('bad_request');
  });
});

describe('refuses as too_large', () => {
  it('a key that is too long', () => {
    const key = 'x'.repeat(MAX_KEY_LENGTH + 1);
    expect(codeOf({ command: { op: 'get', key } })).toBe('too_large');
  });
});
