import { describe, expect, it } from 'vitest';
import type { AdminOrder } from '../../protocol.ts';
import { encodeOrder, parseOrder } from './admin-routes.ts';

describe('orders over HTTP', () => {
  it.each<AdminOrder>([
    { type: 'transfer', to: null },
    { type: 'transfer', to: 2 },
    { type: 'addLearner', node: 4 },
    { type: 'promote', node: 4 },
    { type: 'remove', node: 3 },
    { type: 'replace', node: 3, by: 4 },
    { type: 'setVoters', voters: [1, 4, 5] },
  ])('reads %o as it was written', (order) => {
    const { path, body } = encodeOrder(order);
    expect(parseOrder('POST', path, JSON.parse(JSON.stringify(body)))).toEqual(order);
  });

  it.each([
    ['GET', '/admin/remove'],
    ['POST', '/admin/banish'],
    ['POST', '/kv/admin'],
    ['POST', '/admin/toString'],
  ])('%s %s is not an order', (method, path) => {
    expect(parseOrder(method, path, { node: 1 })).toBeNull();
  });

  it('refuses an invalid body and shows the right one', () => {
    expect(() => parseOrder('POST', '/admin/replace', { node: 3 })).toThrow(
      'the body must be {"node": <voter>, "by": <learner>}',
    );
  });
});
