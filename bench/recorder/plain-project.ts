import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { thisProcess } from '../../src/base/process-identity.ts';
import type { NodeAddress } from '../../src/containers/client-factory.ts';
import { compose, findCompose } from '../../src/containers/docker/compose-tool.ts';
import { docker } from '../../src/containers/docker/docker-cli.ts';
import { makeComposeLabels } from '../../src/containers/docker/layout.ts';
import { cleanRun } from '../../src/containers/docker/leftovers/clean.ts';
import type { SystemDefinition } from '../../src/systems/compose/definition.ts';

/** A user's project as `docker compose up` starts it, with its ports published and nothing in between. */
export interface PlainProject {
  readonly addresses: readonly NodeAddress[];
  stop(): Promise<unknown>;
}

/** @param folder for the compose file */
export async function startPlain(
  { composeFile, nodes, port }: SystemDefinition,
  folder: string,
): Promise<PlainProject> {
  const runId = `bench-${process.pid}-plain`;
  const project = `splitbrain-${runId}`;
  const labels = makeComposeLabels({ runId, harness: thisProcess(), runFolder: folder });
  const text = readFileSync(composeFile, 'utf8');
  const { services, volumes: named = {} } = parse(text, { merge: true });
  for (const node of nodes) {
    const added = { container_name: `${project}-${node}`, labels, ports: [`127.0.0.1::${port}`] };
    Object.assign(services[node], added);
  }
  const file = join(folder, 'plain.json');
  const networks = { default: { labels } };
  const volumes = Object.fromEntries(Object.keys(named).map((name) => [name, { labels }]));
  writeFileSync(file, JSON.stringify({ version: '2.4', services, networks, volumes }));
  const stop = () => cleanRun(runId);
  try {
    await compose(await findCompose(), project, file, ['up', '--detach']);
    const addresses = nodes.map(async (name) => {
      const published = await docker(['port', `${project}-${name}`, String(port)]);
      return { name, host: '127.0.0.1', port: Number(/:(\d+)\s*$/m.exec(published)?.[1]) };
    });
    return { addresses: await Promise.all(addresses), stop };
  } catch (error) {
    await stop();
    throw error;
  }
}
