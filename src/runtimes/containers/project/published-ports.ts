import type { PublishedPort } from '../../../contract/client-factory.ts';
import type { PortMapping, Project } from './read-project.ts';

/** `[[address:]published:]target[/protocol]` */
const SHORT_FORM = /^(?:(?:\[?(.*?)\]?:)?([\d-]*):)?([\d-]+)(?:\/(\w+))?$/;

/** The fixed TCP ports that the user's own copy of the project has on this machine. */
export function listPublishedPorts({ services }: Pick<Project, 'services'>): PublishedPort[] {
  return Object.entries(services).flatMap(([service, { ports = [] }]) =>
    ports.flatMap((mapping) => {
      const { host_ip: address, published, target, protocol = 'tcp' } = toLongForm(mapping);
      if (protocol !== 'tcp') return [];
      const targets = expandRange(target);
      return expandRange(published).map((port, i) => {
        return { address, port, service, target: targets[i] ?? targets[0] ?? 0 };
      });
    }),
  );
}

function toLongForm(mapping: PortMapping): Exclude<PortMapping, string | number> {
  if (typeof mapping === 'object') return mapping;
  const [, address, published, target, protocol] = SHORT_FORM.exec(String(mapping)) ?? [];
  return { host_ip: address, published, target, protocol };
}

function expandRange(range: string | number = ''): readonly number[] {
  const [first = 0, last = first] = String(range).split('-').map(Number);
  return first > 0 ? Array.from({ length: last - first + 1 }, (_, i) => first + i) : [];
}
