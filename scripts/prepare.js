/**
 * Builds the package after `npm ci`. npm also runs this in a fresh clone for `npm install FOLDER`,
 * `npm pack FOLDER` and `npx`, but without installing the clone's dependencies first: that is done
 * here.
 */
import { execSync } from 'node:child_process';
import { existsSync } from 'node:fs';

// npm passes this setting of the user on to scripts, but `npm ci` refuses it from the environment.
const env = { ...process.env, npm_config_allow_scripts: undefined };
const npm = (command) => execSync(`npm ${command}`, { stdio: 'inherit', env });

// A build deletes `dist/bundle/` under every splitbrain that is running, so it must not happen as a
// side effect. npm 10 runs this for `npm pack --ignore-scripts` too.
if (process.env.npm_config_ignore_scripts === 'true') process.exit(0);
// In a clone, npm 11 runs this for the first `npx splitbrain`, and npm 10 for every one.
if (process.env.npm_command === 'exec' && existsSync('dist/bundle/command.js')) process.exit(0);

// The outer npm's settings apply to this one as well, and `npm ci` refuses to run with --global.
if (!existsSync('node_modules/esbuild')) npm('ci --no-global --include=dev --ignore-scripts');
npm('run build');
