/** Vitest's global setup: keeps a person's settings away from the programs that tests start. */
import { devNull } from 'node:os';

export default function setUp() {
  // With it, Node colours the numbers that it prints, even into a pipe.
  delete process.env.FORCE_COLOR;
  // Git may be set up to sign commits, or to run hooks. It must still read a clone that another
  // user owns.
  Object.assign(process.env, {
    GIT_CONFIG_GLOBAL: devNull,
    GIT_CONFIG_NOSYSTEM: '1',
    GIT_CONFIG_COUNT: '1',
    GIT_CONFIG_KEY_0: 'safe.directory',
    GIT_CONFIG_VALUE_0: process.cwd(),
  });
}
