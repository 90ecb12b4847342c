import http from 'node:http';
import https from 'node:https';
import { syncBuiltinESMExports } from 'node:module';

const LOOPBACK = ['localhost', '127.0.0.1', '::1'];
const PROXY_VARIABLE = /^(https?|all|grpc)_proxy$/i;

/**
 * Keeps requests to loopback and to these hosts away from the proxy that the environment names, if
 * any. It adds them to `no_proxy`, so it also holds for programs that this process starts later.
 */
export function bypassProxy(hosts: readonly string[] = []): void {
  const { env } = process;
  if (!Object.keys(env).some((name) => PROXY_VARIABLE.test(name) && env[name])) return;
  const usual = env.no_proxy || env.NO_PROXY || '';
  // Libraries disagree about the spelling, and gRPC prefers its own list if there is one.
  for (const name of ['no_proxy', 'NO_PROXY', ...(env.no_grpc_proxy ? ['no_grpc_proxy'] : [])]) {
    const list = extendList(env[name] || usual, [...LOOPBACK, ...hosts]);
    if (list === env[name]) continue;
    env[name] = list;
    renewGlobalAgents();
  }
}

function extendList(list: string, hosts: readonly string[]): string {
  // Many libraries understand the wildcard only if it is alone.
  if (list === '*') return list;
  return [...new Set([...list.split(/[\s,]+/), ...hosts])].filter(Boolean).join(',');
}

/**
 * With `NODE_USE_ENV_PROXY`, these agents read `no_proxy` only once. `fetch` reads it each time.
 */
function renewGlobalAgents(): void {
  for (const protocol of [http, https]) {
    const options = Reflect.get(protocol.globalAgent, 'options');
    if (options?.proxyEnv) protocol.globalAgent = new protocol.Agent(options);
  }
  syncBuiltinESMExports();
}
