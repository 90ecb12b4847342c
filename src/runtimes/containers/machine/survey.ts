import { HarnessError, messageOf, NoAnswerError } from '../../../base/errors.ts';
import { retryProbe } from '../../../base/retry-probe.ts';
import type { Ability } from '../../../contract/system.ts';
import { findCompose } from '../engine/compose-tool.ts';
import { engineVersion, PrerequisiteError, tryDocker } from '../engine/docker-cli.ts';
import { findFix } from '../engine/fixes.ts';
import { baseImage, ensurePulled, type ImageWaiting, toxiproxyImage } from '../engine/images.ts';
import { tryClocks, tryCrashPoints, tryNetwork, tryPause, tryPowerCut } from './trials.ts';

/** One thing that runs in containers need, and whether it works on this machine. */
export interface Check {
  readonly name: string;
  readonly ok: boolean;
  /** What was found, or what is wrong. More lines quote the output of another program. */
  readonly detail: string;
  /** The command that fixes it; null if there is nothing to fix, or no such command. */
  readonly fix: string | null;
  /** Whether only some kinds of fault, or some builds, need it. */
  readonly isOptional?: true;
  /** Whether it got no answer, so that nobody knows if it works. @internal */
  readonly isUnanswered?: true;
}

/** From this version on, Compose has no BuildKit of its own. */
const COMPOSE_WITHOUT_BUILDKIT = '5.0.0';
/** From this version on, Compose builds nothing if buildx is there and too old. */
const COMPOSE_WITH_BAKE = '2.40.2';
const MIN_BUILDX = '0.17.0';

const FAULT_TRIALS = {
  pause: tryPause,
  skew: tryClocks,
  'power-cut': tryPowerCut,
  'crash points': tryCrashPoints,
};

/**
 * The abilities that some engines lack, each with the name of its check. A cluster asks about
 * `pause` at its start.
 */
export const OPTIONAL_ABILITIES: ReadonlyMap<Ability, keyof typeof FAULT_TRIALS> = new Map([
  ['skew-wall', 'skew'],
  ['skew-rate', 'skew'],
  ['power-cut', 'power-cut'],
  ['crash-points', 'crash points'],
]);

/**
 * Finds out what this machine can do with containers, by trying it. Like a run, it pulls and builds
 * the images that are missing. It stops when something fails that every run needs. Never rejects.
 *
 * @param onDelay called with what it waits for, before each pull or build
 * @param onCheck called with each result, as soon as it and those before it are there
 */
export async function surveyMachine(
  onDelay: ImageWaiting['onDelay'],
  onCheck?: (check: Check) => void,
): Promise<readonly Check[]> {
  const waiting = { signal: new AbortController().signal, onDelay };
  const pull = (image: string) => ensurePulled(image, waiting).then(() => image);
  // The checks of a stage run side by side, and need those of the stages before.
  const stages = [
    () => [
      check('Docker engine', async () => `version ${await engineVersion()}`),
      check('compose', describeCompose),
    ],
    () => [
      check('Toxiproxy image', () => pull(toxiproxyImage())),
      check('base image', () => pull(baseImage())),
    ],
    () => [check('network', () => tryNetwork(waiting)), checkBuildx()],
    () =>
      Object.entries(FAULT_TRIALS).map(async ([kind, trial]) => ({
        ...(await check(kind, () => trial(waiting).catch(markLostEngine))),
        isOptional: true as const,
      })),
  ];
  const checks: Check[] = [];
  for (const start of stages) {
    if (findMissing(checks) !== undefined) break;
    for await (const result of start()) {
      if (result === null) continue;
      checks.push(result);
      onCheck?.(result);
    }
  }
  return checks;
}

/** The first check that keeps all runs in containers from working. */
export function findMissing(checks: readonly Check[]): Check | undefined {
  return checks.find(({ ok, isOptional }) => !ok && !isOptional);
}

/** @throws HarnessError if a check got no answer, which is no reason to test less */
export function requireAnswer({ name, detail, isUnanswered }: Check): void {
  if (!isUnanswered) return;
  throw new HarnessError(
    `the check '${name}' of this machine got no answer: ${detail}. Try again when the machine is less busy.`,
  );
}

/** A check's result in one line. */
export function summarizeCheck({ detail }: Check): string {
  return detail.split('\n', 1).join('');
}

/**
 * Checks one prerequisite, and tries again if that times out.
 *
 * @param find returns what was found, or throws if the prerequisite is missing
 */
export async function check(name: string, find: () => Promise<string>): Promise<Check> {
  try {
    return { name, ok: true, detail: await retryProbe(find), fix: null };
  } catch (error) {
    if (error instanceof NoAnswerError)
      return { name, ok: false, detail: error.message, fix: null, isUnanswered: true };
    return error instanceof PrerequisiteError
      ? { name, ok: false, detail: error.problem, fix: error.fix }
      : { name, ok: false, detail: messageOf(error), fix: null };
  }
}

/** The engine has answered before, so an error that it is gone says nothing about a fault. */
function markLostEngine(error: Error): never {
  const lost = [error, error.cause].find((each) => each instanceof PrerequisiteError);
  throw lost ? new NoAnswerError(lost.problem) : error;
}

async function describeCompose(): Promise<string> {
  const { file, args, version } = await findCompose();
  return `${[file, ...args].join(' ')}, version ${version}`;
}

/** Null if buildx makes no difference to this version of Compose. */
async function checkBuildx(): Promise<Check | null> {
  const { version } = await findCompose();
  if (!isAtLeast(version, COMPOSE_WITH_BAKE)) return null;
  const buildx = await tryDocker(['buildx', 'version']).catch(() => null);
  if (!buildx?.ok && !isAtLeast(version, COMPOSE_WITHOUT_BUILDKIT)) return null;
  const found = await check('buildx', async () => {
    if (!buildx?.ok) {
      throw new PrerequisiteError(
        `without it, Compose ${version} cannot build a Dockerfile that needs BuildKit, such as one with RUN --mount`,
        'install it',
        findFix('installBuildx'),
      );
    }
    // A build from source may have no number.
    const [own = MIN_BUILDX] = /\d+\.\d+\.\d+/.exec(buildx.stdout) ?? [];
    if (isAtLeast(own, MIN_BUILDX)) return 'Compose can build with BuildKit';
    throw new PrerequisiteError(
      `Compose ${version} builds no image with buildx ${own}, because it needs ${MIN_BUILDX} or later`,
      'update it',
      findFix('installBuildx'),
    );
  });
  return { ...found, isOptional: true };
}

/** False for a version that is no number, such as `dev`. */
function isAtLeast(version: string, minimum: string): boolean {
  const [number] = /(?<=^v?)\d+\.\d+\.\d+/.exec(version) ?? [];
  return number !== undefined && number.localeCompare(minimum, 'en', { numeric: true }) >= 0;
}
