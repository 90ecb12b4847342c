import { join } from 'node:path';
import { shellWord } from '../../../base/command-line.ts';
import { packageFolder } from '../../../base/package-folder.ts';

/** What a user may have to do before Docker works. */
type Task = 'install' | 'installCompose' | 'updateCompose' | 'start' | 'getAccess';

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
        install: 'apt-get install docker.io docker-compose',
        installCompose: 'apt-get install docker-compose',
        updateCompose: 'apt-get install docker-compose-plugin',
        start: `systemctl start docker (without systemd, as root: ${findScript('engine.sh')} start)`,
        getAccess: 'usermod --append --groups docker <user>',
      };
  }
}

/** Docker Desktop includes Compose. */
function listDesktopFixes(install: string, start: string, getAccess: string) {
  return { install, installCompose: install, updateCompose: install, start, getAccess };
}

/** What to do if one of splitbrain's two public images cannot be pulled. */
export function adviseOnImages(): string {
  const mirror = 'name a mirror in SPLITBRAIN_BASE_IMAGE and SPLITBRAIN_TOXIPROXY_IMAGE';
  if (process.platform !== 'linux') return mirror;
  return `${mirror}, or build both images with: ${findScript('build-base-images')}`;
}

function findScript(name: string): string {
  return shellWord(join(packageFolder(), 'docker', name));
}
