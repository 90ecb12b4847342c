import { expect, test } from 'vitest';
import { choosePackages } from './fixes.ts';

test.each([
  ['ID=debian', false, /^apt-get install docker-compose$/],
  ['ID=ubuntu\nID_LIKE=debian', false, /^apt-get install docker-compose-v2$/],
  ['ID=linuxmint\nID_LIKE="ubuntu debian"', false, /docker-compose-v2$/],
  ['ID=ubuntu\nID_LIKE=debian', true, /^apt-get install docker-compose-plugin$/],
  ['NAME="Fedora Linux"\nID=fedora', false, /^dnf install docker-compose$/],
  ['ID="rocky"\nID_LIKE="rhel centos fedora"', false, /docs.docker.com/],
  ['', false, /docs.docker.com/],
])("Compose for %j, with Docker's own packages: %s", (release, hasDockersOwn, command) => {
  expect(choosePackages(release, hasDockersOwn).installCompose).toMatch(command);
});

test.each([
  ['ID=debian', false, /github.com\/docker\/buildx/],
  ['ID=amzn\nID_LIKE=fedora', false, /github.com\/docker\/buildx/],
  ['ID=debian', true, /^apt-get install docker-buildx-plugin$/],
  ['ID=ubuntu\nID_LIKE=debian', false, /^apt-get install docker-buildx$/],
])("buildx for %j, with Docker's own packages: %s", (release, hasDockersOwn, command) => {
  expect(choosePackages(release, hasDockersOwn).installBuildx).toMatch(command);
});
