import { expect, test } from 'vitest';
import { kv } from '../../core/models/kv/kv.ts';
import { listAppend } from '../../core/models/list-append/list-append.ts';
import { historyOf } from '../histories/history-of.ts';
import { TestCase } from '../trials/test-case.ts';

test.each([
  [kv, '0 1 2 put [] \n 1 3 4 get null', 'violation'],
  [kv, '0 1 2 put [] \n 1 3 4 get []', 'valid'],
  [listAppend, '1 3 4 read null', 'valid'],
])(
  'null may stand for a list without elements, but not for a stored one: %#',
  (model, text, verdict) => {
    const { answer, checked } = new TestCase(historyOf(text), model);
    expect([answer, checked.verdict]).toEqual([verdict, verdict]);
  },
);
