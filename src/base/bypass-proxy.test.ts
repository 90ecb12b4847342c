import { expect, onTestFinished, test } from 'vitest';
import { bypassProxy } from './bypass-proxy.ts';

const PROXY = { HTTPS_PROXY: 'http://proxy.test' };
const ADDED = 'localhost,127.0.0.1,::1,n1';
const inBoth = (list: string) => ({ no_proxy: list, NO_PROXY: list });

test.each([
  ['is not set without a proxy', { http_proxy: '' }, {}],
  ['gets loopback and the hosts once', PROXY, inBoth(ADDED)],
  ["keeps the user's hosts", { ...PROXY, NO_PROXY: 'a, .b' }, inBoth(`a,.b,${ADDED}`)],
  ['keeps a wildcard alone', { ...PROXY, no_proxy: '*' }, inBoth('*')],
  [
    'of gRPC gets them too',
    { ...PROXY, no_grpc_proxy: 'a' },
    { ...inBoth(ADDED), no_grpc_proxy: `a,${ADDED}` },
  ],
])('no_proxy %s', (_, before, changes) => {
  const { env } = process;
  onTestFinished(() => void Object.assign(process, { env }));
  process.env = { ...before };
  bypassProxy(['n1']);
  bypassProxy(['n1']);
  expect(process.env).toEqual({ ...before, ...changes });
});
