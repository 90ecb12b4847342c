import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { quote } from 'shlex';
import { packageFolder } from '../../../base/package-folder.ts';

/** What a user may have to do before Docker works. */
type Task =
  | 'install'
  | 'installCompose'
  | 'installBuildx'
  | 'start'
  | 'startRootless'
  | 'getAccess';

/**
 * Exists if Docker came from its maker's repository, whose packages conflict with the
 * distribution's.
 */
const DOCKERS_OWN_PACKAGE = '/usr/share/doc/docker-ce-cli';

/**
 * By the `ID` in `/etc/os-release`. Ubuntu's `docker-compose` is version 1, which crashes on 24.04.
 */
const PACKAGES = new Map([
  ['debian', { manager: 'apt-get install', engine: 'docker.io', compose: 'docker-compose' }],
  ['ubuntu', { manager: 'apt-get install', engine: 'docker.io', compose: 'docker-compose-v2' }],
  ['fedora', { manager: 'dnf install', engine: 'moby-engine', compose: 'docker-compose' }],
  // It is like Fedora, but has no packages of Docker.
  ['rhel', null],
  ['arch', { manager: 'pacman -S', engine: 'docker', compose: 'docker-compose' }],
]);

const GET_BUILDX = 'xdg-open https://github.com/docker/buildx#installing';

/** The command that does a task on this operating system. */
export function findFix(task: Task): string {
  return listFixes()[task];
}

function listFixes(): Readonly<Record<Task, string>> {
  switch (process.platform) {
    case 'darwin':
      return listDesktopFixes(
        'brew install --cask docker-desktop',
        'open -a Docker (with Colima: colima start)',
        'docker context use desktop-linux (with Colima: docker context use colima)',
      );
    case 'win32':
      return listDesktopFixes(
        'winget install Docker.DockerDesktop',
        'docker desktop start',
        'net localgroup docker-users <user> /add',
      );
    default:
      return {
        ...choosePackages(readRelease(), existsSync(DOCKERS_OWN_PACKAGE)),
        start: `systemctl start docker (without systemd, as root: ${findScript('engine.sh')} start)`,
        startRootless: 'systemctl --user start docker',
        getAccess: 'usermod --append --groups docker <user>',
      };
  }
}

/**
 * The commands that install Docker, Compose and buildx on a Linux. For an unknown one, they open
 * Docker's instructions.
 *
 * @param release the text of its `/etc/os-release`
 */
export function choosePackages(
  release: string,
  hasDockersOwn: boolean,
): Readonly<Record<'install' | 'installCompose' | 'installBuildx', string>> {
  const { ID, ID_LIKE } = parseEnv(release) as Record<string, string>;
  const family = `${ID} ${ID_LIKE}`.split(' ').find((id) => PACKAGES.has(id));
  const packages = PACKAGES.get(family ?? '');
  if (!packages) {
    return {
      install: 'xdg-open https://docs.docker.com/engine/install/',
      installCompose: 'xdg-open https://docs.docker.com/compose/install/linux/',
      installBuildx: GET_BUILDX,
    };
  }
  const { manager, engine, compose } = packages;
  // Debian 13 has buildx 0.13 and Amazon Linux 0.12. With those, a new Compose builds nothing.
  const ownBuildx = family === 'debian' || ID === 'amzn' ? GET_BUILDX : `${manager} docker-buildx`;
  return {
    install: `${manager} ${engine} ${compose}`,
    installCompose: `${manager} ${hasDockersOwn ? 'docker-compose-plugin' : compose}`,
    installBuildx: hasDockersOwn ? `${manager} docker-buildx-plugin` : ownBuildx,
  };
}

function readRelease(): string {
  return existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : '';
}

/** Docker Desktop includes Compose and buildx. */
function listDesktopFixes(install: string, start: string, getAccess: string) {
  return {
    install,
    installCompose: install,
    installBuildx: install,
    start,
    startRootless: start,
    getAccess,
  };
}

/** What to do if one of splitbrain's two public images cannot be pulled. */
export function adviseOnImages(): string {
  const mirror = 'name a mirror in SPLITBRAIN_BASE_IMAGE and SPLITBRAIN_TOXIPROXY_IMAGE';
  if (process.platform !== 'linux') return mirror;
  return `${mirror}, or build both images with: ${findScript('build-base-images')}`;
}

function findScript(name: string): string {
  return quote(join(packageFolder(), 'docker', name));
}
