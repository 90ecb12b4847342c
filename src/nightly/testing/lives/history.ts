import { execFileSync } from 'node:child_process';
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const AUTHOR = ['user.name=A', 'user.email=a@example.com', 'commit.gpgsign=false'];

/** The Git repository of a store. Its author works on a branch, and squashes that into main. */
export class StoreHistory {
  readonly #folder: string;
  #commits = 0;

  constructor(folder: string) {
    this.#folder = folder;
    this.git('init', '--initial-branch', 'main');
    this.commit();
    this.git('checkout', '-b', 'work');
  }

  git(...words: readonly string[]): void {
    const settings = AUTHOR.flatMap((setting) => ['-c', setting]);
    execFileSync('git', ['-C', this.#folder, ...settings, ...words], { stdio: 'ignore' });
  }

  /**
   * Commits all files, with a new line in a source file.
   *
   * @param overwrites whether that line replaces all earlier ones
   */
  commit({ overwrites = false, amends = false, file = 'main.go' } = {}): void {
    const line = `step${++this.#commits}()\n`;
    (overwrites ? writeFileSync : appendFileSync)(join(this.#folder, file), line);
    this.git('add', '.');
    this.git('commit', '--message', line, ...(amends ? ['--amend'] : []));
  }

  /** Ends on main. */
  squash(): void {
    this.git('checkout', 'main');
    this.git('merge', '--squash', '--strategy-option', 'theirs', 'work');
    this.git('commit', '--allow-empty', '--message', `Squash ${++this.#commits}`);
  }

  /** Deletes the branch. If it is `pruned`, its commits go too, as in a fresh clone. */
  deleteBranch({ isPruned = false } = {}): void {
    this.git('branch', '--delete', '--force', 'work');
    if (!isPruned) return;
    this.git('reflog', 'expire', '--expire', 'now', '--all');
    this.git('gc', '--prune=now');
  }
}
