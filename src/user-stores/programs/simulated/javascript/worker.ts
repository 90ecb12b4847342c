/**
 * The thread of a node in JavaScript. It runs one program after the other, each with new globals.
 * Node itself runs their promises and `process.nextTick`, so these behave as in a process.
 */

import { SourceMap } from 'node:module';
import process from 'node:process';
import { setImmediate } from 'node:timers';
import vm from 'node:vm';
import { workerData } from 'node:worker_threads';
import { DATA_FOLDER } from '../disk/disk-call.ts';
import { announceThread, ProgramHost } from '../thread/program-host.ts';
import type { ThreadData } from '../thread/shared-memory.ts';
import { FRAMES_OF_ERRORS } from './origins/origin-tracer.ts';
import type { BundleFrame } from './origins/tracing.ts';
import type { BundledScript } from './script.ts';
import { type Main, ScriptRun } from './script-run.ts';
import { replaceProperties, SharedObjects } from './shared-objects.ts';
import { BUNDLE_NAME, findSource, listBundleFrames } from './source-map.ts';

/** Frames of the simulator take up room before they are left out. */
const MAX_FRAMES = 30;

/**
 * How many callbacks share one turn of Node's real event loop, which costs more than most of them.
 */
const STEPS_PER_TURN = 64;

const { shared, program: script } = workerData as ThreadData<BundledScript>;
/** All runs call the same function, so they share what V8 has learned and compiled. */
let main: Main | undefined;
let host: ProgramHost | null = null;
let run: ScriptRun | null = null;
/** After an uncaught exception, Node leaves ticks and promises for its next turn. */
let hasLeftovers = false;
let stepsLeft = 0;

// `path.resolve` asks the real process.
process.cwd = () => DATA_FOLDER;
process.on('uncaughtException', (error) => {
  hasLeftovers = true;
  run?.guard(() => run?.process.onException(error));
});
process.on('unhandledRejection', (reason, promise) => {
  run?.guard(() => run?.process.onRejection(reason, promise));
});
mapStackTraces(script.map);
// Node defines these with getters. Each change between a getter and a value discards compiled code.
replaceProperties(globalThis, { process, performance, crypto });
const objects = new SharedObjects();
announceThread(shared);
planSteps();

function planSteps(): void {
  for (; stepsLeft < STEPS_PER_TURN; stepsLeft++) setImmediate(step);
}

/** Does one thing. Before the next call, Node runs all ticks and promises that it caused. */
function step(): void {
  if (--stepsLeft === 0) planSteps();
  if (hasLeftovers) hasLeftovers = false;
  else if (run !== null && host?.isStopped === false) run.step();
  // Each run begins with a turn, so its turns do not depend on the runs before it.
  else if (stepsLeft === STEPS_PER_TURN) startNext();
}

function startNext(): void {
  run?.dispose();
  run = null;
  // The simulator replaces a thread that does not answer.
  if (!objects.restore()) process.exit();
  host?.end({ kind: 'stopped' });
  host = new ProgramHost(shared);
  if (host.instruction.kind !== 'start') return;
  run = new ScriptRun(host, script, host.instruction.program, objects);
  run.start(() => {
    main ??= vm.runInThisContext(script.code, { filename: BUNDLE_NAME }) as Main;
    // In sloppy mode, a program reaches this function as `arguments.callee`.
    objects.watch(main);
    return main;
  });
}

/**
 * Makes stack traces in this thread show the user's files and lines. Other frames are left out:
 * they differ between machines and versions of Node, and the same seed must write the same log.
 *
 * @param json the source map of the bundle
 */
function mapStackTraces(json: string): void {
  let map: SourceMap | undefined;
  const describeFrame = (frame: BundleFrame): string[] => {
    map ??= new SourceMap(JSON.parse(json));
    const source = findSource(map, frame);
    if (source === null) return [];
    const position = `${source.file}:${source.line}:${source.column}`;
    return [`\n    at ${frame.name === null ? position : `${frame.name} (${position})`}`];
  };
  Error.stackTraceLimit = MAX_FRAMES;
  Error.prepareStackTrace = (error, sites) => {
    const frames = listBundleFrames(sites);
    if (script.tracing !== undefined) FRAMES_OF_ERRORS.set(error, frames);
    return Error.prototype.toString.call(error) + frames.flatMap(describeFrame).join('');
  };
}
