/**
 * Builds the package after `npm ci`. npm also runs this in a fresh clone for `npm install FOLDER` and
 * `npm pack FOLDER`, but without installing the clone's dependencies first: that is done here.
 */
import { execSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const npm = (command) => execSync(`npm ${command}`, { stdio: 'inherit' });

// npm 10 runs this for `npm pack --ignore-scripts` too. A build would delete `dist/` under the tests that use it.
if (process.env.npm_config_ignore_scripts === 'true') process.exit(0);

// The outer npm's settings apply to this one as well, and `npm ci` refuses to run with --global.
if (!existsSync('node_modules/esbuild')) npm('ci --no-global --include=dev --ignore-scripts');
npm('run build');
