import type { CommandModule } from 'yargs';
import { UsageError } from '../base/errors.ts';
import type { Cluster, Settings } from '../contract/system.ts';
import { checkSystem } from '../systems/load-system.ts';
import { checkPrerequisites } from '../systems/raft-kv/containers/doctor.ts';
import { EXIT_CODES } from './process/exit-codes.ts';
import { stopOnSignal } from './process/interrupt.ts';
import { assignedSettings, TARGET_OPTIONS, type TargetArguments } from './run/target.ts';
import { print, printJson, tell } from './terminal/print.ts';
import { describeOptions, introduce } from './usage/help.ts';

/** The flags of `doctor`. */
interface DoctorArguments extends Pick<TargetArguments, 'system' | 'set'> {
  readonly json: boolean;
}

export const doctorCommand: CommandModule<object, DoctorArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'doctor [options]',
      about:
        'Check that this machine can run clusters in Docker, and show how to fix what is missing. With --system, start your own store, or list what runs would do to its pods on Kubernetes, and look for mistakes in its client that would cause false alarms. The exit code is 3 if anything is wrong.',
      example: ['doctor'],
    }).options(
      describeOptions({
        system: {
          type: 'string',
          describe: 'Folder with the splitbrain.yaml of your own store',
        },
        set: { ...TARGET_OPTIONS.set, type: 'string' },
        json: { type: 'boolean', default: false, describe: 'Print the findings as a JSON array' },
      }),
    ),
  handler: async ({ system, set, json }) => {
    if (system === undefined && set !== undefined) {
      throw new UsageError('--set works only with --system. Add the folder of your store.');
    }
    const isFine =
      system === undefined
        ? await reportDocker(json)
        : await reportClient(system, assignedSettings({ set }), json);
    if (!isFine) process.exitCode = EXIT_CODES.error;
  },
};

async function reportDocker(json: boolean): Promise<boolean> {
  const findings = await checkPrerequisites();
  if (json) printJson(findings);
  else {
    print(`ok       Node ${process.versions.node}: the simulator and the checker work`);
    for (const { name, ok, detail, fix } of findings) {
      print(`${ok ? 'ok     ' : 'missing'}  ${name}: ${detail}`);
      if (fix !== null) print(`         to fix it, run: ${fix}`);
    }
  }
  return findings.every(({ ok }) => ok);
}

async function reportClient(system: string, settings: Settings, json: boolean): Promise<boolean> {
  const say = (line: string) => {
    if (!json) tell(line);
  };
  const onCluster = (cluster: Cluster) => {
    stopOnSignal(cluster);
    say('Waiting for the store, which may take a minute.');
  };
  const findings = await checkSystem(system, settings, onCluster, (reason) => say(`${reason} ...`));
  if (json) printJson(findings);
  else {
    for (const { name, problem, isWarning, detail } of findings) {
      const word = problem === null ? 'ok' : isWarning ? 'warning' : 'FAILED';
      print(`${word.padEnd(7)} ${name}`);
      for (const line of (problem ?? detail)?.split('\n') ?? []) print(`        ${line}`);
    }
  }
  return findings.every(({ problem, isWarning }) => problem === null || isWarning);
}
