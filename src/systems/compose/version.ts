import { commitOf } from '../../base/commit.ts';
import { findCompose } from '../../containers/engine/compose-tool.ts';
import { docker } from '../../containers/engine/docker-cli.ts';
import { ensurePulled } from '../../containers/engine/images.ts';
import { checkProject } from '../../containers/project/prepare-project.ts';
import type { Settings } from '../../contract/system.ts';
import type { SystemDefinition } from './definition.ts';

const DIGITS = 12;

/**
 * The images of the nodes with their digests. For images that compose builds, the commit of the folder that
 * has the `splitbrain.yaml`.
 *
 * @throws HarnessError if an image cannot be pulled
 */
export async function versionOf(definition: SystemDefinition, settings: Settings): Promise<string> {
  const { services } = await checkProject(await findCompose(), definition, settings);
  const used = definition.nodes.map((node) => services[node]);
  const images = new Map(
    used.flatMap((service) =>
      service?.image === undefined || service.build !== undefined
        ? []
        : [[service.image, service.platform]],
    ),
  );
  const versions = await Promise.all([...images].map((image) => withDigest(...image)));
  const isBuilt = used.some((service) => service?.build !== undefined);
  const commit = isBuilt ? [`commit ${commitOf(definition.folder) ?? 'unknown'}`] : [];
  return [...versions, ...commit].join(', ');
}

async function withDigest(image: string, platform: string | undefined): Promise<string> {
  const fix = 'check the image in the compose file, or build it first';
  await ensurePulled(image, new AbortController().signal, { platform, fix });
  const id = await docker(['image', 'inspect', '--format', '{{.Id}}', image]);
  return `${image} (${id.trim().replace('sha256:', '').slice(0, DIGITS)})`;
}
