import { type ChildProcess, spawn } from 'node:child_process';
import { DATA_VARIABLE } from './signal-program.ts';

/**
 * Reads `+123` when a process group has started, and `-123` when it has ended. When nobody can
 * write to it any more, it kills those that are left, because a paused process would stay for ever.
 * Arguments: the parent of the nodes' data folders, and "keep" if it must not be removed.
 */
const SCRIPT = `
trap '' INT TERM HUP
running=' '
while read -r change; do
  group="\${change#?}"
  case $change in
    +*) running="$running$group " ;;
    -*) running="\${running%% $group *} \${running#* $group }" ;;
  esac
done
for group in $running; do kill -KILL "-$group"; done
# Only Linux shows the processes that they started in sessions of their own.
case $running in *[0-9]*)
  for process in /proc/[0-9]*; do
    ! grep -qsF "${DATA_VARIABLE}=$1/" "$process/environ" || kill -KILL "\${process#/proc/}"
  done
esac
[ "$2" = keep ] || rm -rf -- "$1"
`;

/** Kills the nodes' processes if this process ends without doing so, however it ends. */
export class ProcessGuard {
  readonly #shell: ChildProcess;

  /**
   * @param folder the parent of the nodes' data folders
   * @param isTemporary whether to remove it when this process has ended
   */
  constructor(folder: string, isTemporary: boolean) {
    // In its own session, it outlives the terminal.
    this.#shell = spawn('sh', ['-c', SCRIPT, 'sh', folder, isTemporary ? 'remove' : 'keep'], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    this.#shell.on('error', () => {});
    this.#shell.stdin?.on('error', () => {});
    this.#shell.unref();
  }

  started(group: number): void {
    this.#shell.stdin?.write(`+${group}\n`);
  }

  ended(group: number): void {
    this.#shell.stdin?.write(`-${group}\n`);
  }

  close(): void {
    this.#shell.stdin?.end();
  }
}
