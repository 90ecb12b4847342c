import { countReplicas, type Project, type Service } from './read-project.ts';

/**
 * Rewrites a project so that each service is one container, and builds its own image if the project
 * builds that. It means the same to Compose, but a run can then rename and connect each by itself.
 */
export function expandServices(project: Project): Project {
  const all = Object.entries(project.services);
  const listCopies = (name: string) =>
    Array.from(
      { length: countReplicas(project.services[name] ?? {}) - 1 },
      (_, i) => `${name}.${i + 2}`,
    );
  const services = all.flatMap(([name, given]): [string, Service][] => {
    const builder = all.find(([, other]) => other.build && isSameImage(other.image, given.image));
    const build = given.build ?? builder?.[1].build;
    const needs = Object.entries(given.depends_on ?? {}).flatMap(([needed, how]) =>
      [needed, ...listCopies(needed)].map((copy) => [copy, how]),
    );
    const service = {
      ...given,
      ...(build && { build }),
      ...(needs.length > 0 && { depends_on: Object.fromEntries(needs) }),
    };
    const copies = listCopies(name);
    if (copies.length === 0) return [[name, service]];
    const single = { ...service, scale: undefined, deploy: { ...service.deploy, replicas: 1 } };
    // This makes the name of the service an alias of each copy.
    return [name, ...copies].map((copy) => [copy, { ...single, container_name: name }]);
  });
  return { ...project, services: Object.fromEntries(services) };
}

function isSameImage(name: string | undefined, other: string | undefined): boolean {
  const normalize = (image: string) => image.replace(/:latest$/, '');
  return name !== undefined && other !== undefined && normalize(name) === normalize(other);
}
