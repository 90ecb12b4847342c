import type { CommandModule } from 'yargs';
import { UsageError } from '../base/errors.ts';
import type { Cluster, Settings } from '../contract/system.ts';
import { describeOutside } from '../run/findings/outside-wording.ts';
import { PrerequisiteError } from '../runtimes/containers/engine/docker-cli.ts';
import { type Check, findMissing } from '../runtimes/containers/machine/survey.ts';
import { checkPrerequisites } from '../systems/raft-kv/containers/doctor.ts';
import type { ClientFinding } from '../user-stores/common/check-client/check-client.ts';
import { checkSystem } from '../user-stores/load-system.ts';
import { EXIT_CODES } from './process/exit-codes.ts';
import { stopOnSignal } from './process/interrupt.ts';
import {
  assignedSettings,
  describeLocalStore,
  TARGET_OPTIONS,
  type TargetArguments,
  withLocalStore,
} from './run/target.ts';
import { print, printJson, tell } from './terminal/print.ts';
import { announceWaits } from './terminal/progress.ts';
import { quoteLines } from './terminal/text.ts';
import { describeOptions, introduce } from './usage/help.ts';

/** The flags of `doctor`. */
interface DoctorArguments extends Pick<TargetArguments, 'system' | 'set' | 'engine'> {
  readonly docker: boolean;
  readonly json: boolean;
}

export const doctorCommand: CommandModule<object, DoctorArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'doctor [options]',
      about:
        'Check that Docker, its network, clock skew and power cuts work on this machine, and show how to fix what is missing. On first use, this pulls and builds the images that runs need. With --system, or in a project whose splitbrain.yaml describes a store, check that store instead: start it (on Kubernetes, list what runs would do to its pods) and look for client bugs that would cause false alarms. In containers, also measure a failover, try a faster clock, and print the lines to add to splitbrain.yaml. The exit code is 3 if a check fails; warnings do not count.',
      example: ['doctor'],
    }).options(
      describeOptions({
        system: TARGET_OPTIONS.system,
        set: { ...TARGET_OPTIONS.set, type: 'string' },
        docker: {
          type: 'boolean',
          default: false,
          describe: "Check Docker on this machine, even when run in a store's folder",
        },
        json: { type: 'boolean', default: false, describe: 'Print the checks as a JSON array' },
      }),
    ),
  handler: async (given) => {
    if (given.docker && given.system !== undefined) {
      throw new UsageError(
        '--docker checks the machine, while --system checks a store. Remove one.',
      );
    }
    const { system, set, json } = given.docker ? given : await withLocalStore(given);
    if (system === undefined && set !== undefined) {
      throw new UsageError('--set works only with --system. Add the folder of your store.');
    }
    const isLocal = system !== given.system;
    if (isLocal && !json) tell(describeLocalStore(system));
    const isFine =
      system === undefined
        ? await reportDocker(json)
        : await reportClient(system, assignedSettings({ set }), given).catch(async (error) => {
            // Other commands advise a plain `doctor` if Docker does not work.
            if (isLocal && error instanceof PrerequisiteError) await reportDocker(json);
            throw error;
          });
    if (!isFine) process.exitCode = EXIT_CODES.error;
  },
};

async function reportDocker(json: boolean): Promise<boolean> {
  if (!json) print(`ok       Node ${process.versions.node}: the simulator and the checker work`);
  const findings = await (json
    ? checkPrerequisites(() => {})
    : checkPrerequisites((reason) => tell(`${reason} ...`), printCheck));
  if (json) printJson(findings);
  return findMissing(findings) === undefined;
}

function printCheck({ name, ok, detail, fix, isOptional, isUnanswered }: Check): void {
  const word = ok ? 'ok' : isOptional ? 'warning' : 'missing';
  for (const line of quoteLines(`${word.padEnd(8)} ${name}: ${detail}`)) print(line);
  if (!ok && isOptional && !isUnanswered && name !== 'buildx')
    print('         runs and nights leave out the faults that need this');
  if (fix !== null) print(`         to fix it, run: ${fix}`);
}

async function reportClient(
  system: string,
  settings: Settings,
  { json, engine }: DoctorArguments,
): Promise<boolean> {
  const say = (line: string) => {
    if (!json) tell(line);
  };
  let started: Cluster | undefined;
  let latest: Cluster | undefined;
  const onCluster = (cluster: Cluster) => {
    latest = cluster;
    if (started !== undefined) return;
    started = cluster;
    stopOnSignal({ stop: async () => await latest?.stop() });
    say('Starting the store.');
  };
  const printed = new Set<string>();
  const onFinding = (finding: ClientFinding) => {
    const lines = formatFinding(finding);
    if (json || printed.has(lines.join())) return;
    printed.add(lines.join());
    for (const line of lines) print(line);
  };
  const onDelay = (reason: string) => say(`${reason} ...`);
  const endWaits = announceWaits(say);
  const checking = checkSystem(system, { settings, onCluster, onDelay, onFinding }, engine);
  const checked = await checking.finally(endWaits).catch(async (error: unknown) => {
    // A refused connection may be why the store did not start.
    const outside = await checkOutside(started);
    for (const line of outside.flatMap(formatFinding)) tell(line);
    throw error;
  });
  const findings = [...checked, ...(await checkOutside(started))];
  if (json) printJson(findings);
  else for (const finding of findings) onFinding(finding);
  return findings.every(({ problem, isWarning }) => problem === null || isWarning);
}

/** A finding with all connections that left the cluster or tried to, if there were any. */
async function checkOutside(cluster: Cluster | undefined): Promise<readonly ClientFinding[]> {
  const phrases = describeOutside((await cluster?.listOutsideConnections?.()) ?? []);
  if (phrases.length === 0) return [];
  return [
    { name: 'nothing connects outside the run', problem: phrases.join('\n'), isWarning: true },
  ];
}

function formatFinding({ name, problem, isWarning, detail }: ClientFinding): string[] {
  const word = problem === null ? 'ok' : isWarning ? 'warning' : 'FAILED';
  const lines = (problem ?? detail)?.split('\n') ?? [];
  return [`${word.padEnd(7)} ${name}`, ...lines.map((line) => `        ${line}`)];
}
