import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { packageFolder } from '../../src/base/package-folder.ts';
import { planRun } from '../../src/run/plan/plan.ts';
import { loadSystem } from '../../src/user-stores/load-system.ts';
import { BUGS, hasScenario } from './bugs.ts';

const IN_CONTAINERS = BUGS.filter(hasScenario).filter(
  ({ program, scenario }) => program === undefined && scenario.endsWith('.yaml'),
);

test.each(IN_CONTAINERS)('the scenario for $id can run on both releases', async (bug) => {
  const [, folder = ''] = bug.optionsOf(bug.brokenRelease);
  const system = await loadSystem(join(packageFolder(), folder));
  const scenario = join(packageFolder(), bug.scenario);
  for (const release of [bug.brokenRelease, bug.fixedRelease]) {
    const assignments = bug.optionsOf(release).filter((word) => word.includes('='));
    if (bug.optionsOf(release).includes('--upgrade')) {
      const { config } = planRun({ seed: 1, system, scenario, upgrade: `version=${release}` });
      expect(config.settings.version).toBe(release.split('..')[0]);
      continue;
    }
    const settings = Object.fromEntries(assignments.map((word) => word.split('=')));
    const { config } = planRun({ seed: 1, system, scenario, settings });
    expect(config.settings).toMatchObject({ ...settings, version: release.split(' ')[0] });
  }
  // A scenario that finds bugs of several releases cannot name one.
  if (IN_CONTAINERS.some((other) => other !== bug && other.scenario === bug.scenario)) return;
  expect(planRun({ seed: 1, system, scenario }).config.settings.version).toBe(
    bug.brokenRelease.split('..')[0],
  );
});

test.each(IN_CONTAINERS)(
  'a default night for $id has its release, or lacks its fault',
  async (bug) => {
    const [, folder = ''] = bug.optionsOf(bug.brokenRelease);
    const { settings, faults = [] } = parse(
      readFileSync(join(packageFolder(), folder, 'splitbrain.yaml'), 'utf8'),
    );
    if (typeof bug.night === 'string') {
      expect(readFileSync(join(packageFolder(), bug.scenario), 'utf8')).toContain('- damage:');
      expect(faults).not.toContain('damage');
    } else {
      expect(bug.night).toMatchObject({ system: folder, version: bug.brokenRelease });
      for (const release of bug.brokenRelease.split('..'))
        expect(settings.version).toContain(release);
    }
  },
);
