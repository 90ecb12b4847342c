import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import type { ServiceHost } from './hosts.ts';
import type { Project, Service } from './read-project.ts';

const PROXY_VARIABLE = /^(https?|all)_proxy$/i;

const dockerConfig = z.object({
  proxies: z.record(z.string(), z.object({ noProxy: z.string().default('') })),
});

/**
 * Makes services that have an HTTP proxy reach each other directly. They get a proxy from their own
 * variables, or from Docker's `config.json`, which Compose applies to every container.
 */
export async function addNoProxy(
  project: Project,
  hosts: readonly ServiceHost[],
): Promise<Project> {
  const configured = await readNoProxy();
  const direct = hosts.flatMap(({ names, fixedAddress = [] }) => names.concat(fixedAddress));
  const bypass = (service: Service): Service => {
    const { environment = {} } = service;
    const hasOwnProxy = Object.keys(environment).some((name) => PROXY_VARIABLE.test(name));
    if (configured === undefined && !hasOwnProxy) return service;
    const before = environment.no_proxy ?? environment.NO_PROXY ?? configured;
    // Some programs understand the star only if it stands alone.
    if (before === '*') return service;
    const list = [before, 'localhost', '127.0.0.1', ...direct].filter(Boolean).join();
    return { ...service, environment: { ...environment, no_proxy: list, NO_PROXY: list } };
  };
  const services = Object.entries(project.services).map(([name, service]) => [
    name,
    bypass(service),
  ]);
  return { ...project, services: Object.fromEntries(services) };
}

/** The exceptions to the proxy in Docker's `config.json`; undefined if it has no proxy. */
async function readNoProxy(): Promise<string | undefined> {
  const { DOCKER_CONFIG: folder, DOCKER_HOST: engine = '' } = process.env;
  const file = join(folder || join(homedir(), '.docker'), 'config.json');
  // Docker also goes on without a file that it cannot read.
  const content: unknown = await readFile(file, 'utf8')
    .then(JSON.parse)
    .catch(() => null);
  const proxies = dockerConfig.safeParse(content).data?.proxies;
  return (proxies?.[engine] ?? proxies?.default)?.noProxy;
}
