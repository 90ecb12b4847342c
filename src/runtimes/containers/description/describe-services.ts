import type { KnownService } from '../../../contract/cluster-description.ts';
import { attachments, type Project, type Service } from '../project/read-project.ts';

/** What the compose files say about one service. */
export interface ServiceDescription extends KnownService {
  /** False if it has no network, or uses that of another service. Then it has no names, and cannot be a node. */
  readonly hasOwnNetwork: boolean;
  /** Whether all its networks are `internal`, so that Compose gives it no way out. */
  readonly isInternal: boolean;
}

/** The one description of a compose project, in the order of its services. Both `init` and runs start from it. */
export function describeServices(project: Project): readonly ServiceDescription[] {
  return Object.entries(project.services).map(([name, service]) => {
    const hasOwnNetwork = (service.network_mode ?? 'bridge') === 'bridge';
    return {
      name,
      names: hasOwnNetwork ? listNames(project, name, service) : [],
      addresses: attachments(service).flatMap(([, { ipv4_address: address }]) => address ?? []),
      hasOwnNetwork,
      isInternal:
        service.network_mode === undefined &&
        listNetworks(service).every((network) => project.networks[network]?.internal === true),
    };
  });
}

function listNetworks(service: Service): readonly string[] {
  const names = attachments(service).map(([name]) => name);
  return names.length > 0 ? names : ['default'];
}

/** All names that Docker's name server would have for a service. */
function listNames(project: Project, name: string, service: Service): readonly string[] {
  const { hostname, domainname, container_name: container } = service;
  const prefix = typeof project.name === 'string' ? project.name : null;
  // The new compose tool and the old one name containers differently.
  const containers = container ?? (prefix ? [`${prefix}-${name}-1`, `${prefix}_${name}_1`] : []);
  const links = Object.values(project.services).flatMap(({ links = [] }) => links);
  const networks = listNetworks(service).flatMap(
    (network) => project.networks[network]?.name ?? (prefix ? `${prefix}_${network}` : []),
  );
  const own = [name].concat(containers);
  const names = [
    ...own,
    ...attachments(service).flatMap(([, { aliases = [] }]) => aliases),
    ...links
      .map((link) => link.split(':'))
      .flatMap(([to, alias = name]) => (to === name ? alias : [])),
    ...(hostname ? [hostname, ...(domainname ? [`${hostname}.${domainname}`] : [])] : []),
    ...own.flatMap((one) => networks.map((network) => `${one}.${network}`)),
  ];
  return [...new Set(names)].filter((one) => one === name || one !== 'localhost');
}
