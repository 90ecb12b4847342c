import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { UsageError } from '../../base/errors.ts';
import { packageFolder } from '../../base/package-folder.ts';
import { temporaryFolder } from '../../cli/testing/command.ts';
import type { Settings } from '../../contract/system.ts';
import { bundledSystem } from '../../systems/index.ts';
import { type Claim, DEFAULT_CLAIM, encodeConditions, PLANTED_BUG } from './claim.ts';
import { fitClaims, toRunOptions, withOwnKinds } from './claim-runs.ts';
import { readClaims } from './read-claims.ts';

const { path: folder, remove } = temporaryFolder();
afterAll(remove);
const file = join(folder, 'splitbrain.yaml');

const GOOD = `name: store
claims:
  - name: Reads by lease
    set: { reads: lease, maxClockDriftPpm: 1000 }
    faults: [partition, crash]
    evidence: { operations: 500, time: 2m, faults: { crash: 3 } }
  - name: Stale reads
    set: { reads: stale }
    scenario: leader-crash
    expect: violation
`;

function read(text: string) {
  writeFileSync(file, text);
  return readClaims(file, bundledSystem('sim'));
}

/** The message without the folder's name. */
function errorOf(text: string): string {
  try {
    read(text);
  } catch (error) {
    if (error instanceof UsageError) return error.message.replaceAll(`${folder}/`, '');
    throw error;
  }
  return 'no error';
}

describe('claims', () => {
  it('start again if the store lists other faults, and old ones keep their kinds', () => {
    const listing = (...kinds: string[]) => ({
      ...bundledSystem('sim'),
      faultList: kinds.length > 0 ? { kinds, error: () => new Error() } : undefined,
    });
    const claimWith = (...kinds: string[]) => readClaims(null, listing(...kinds))[0] as Claim;
    const lists = [[], ['pause'], ['crash', 'partition'], ['partition', 'crash']];
    expect(new Set(lists.map((kinds) => encodeConditions(claimWith(...kinds)))).size).toBe(3);

    const listDrawn = (claim: Claim) =>
      [1, 2, 3, 4, 5, 6].flatMap(
        (seed) => withOwnKinds(claim, listing('pause'), { seed, durationMs: 30_000 }).faults ?? [],
      );
    expect(listDrawn(claimWith('pause'))).toEqual([]);
    expect(new Set(listDrawn(claimWith('crash', 'partition')))).toEqual(new Set(lists[2]));
    expect(listDrawn(claimWith())).toContain('partition');
  });

  it('start again if their scenario file is edited', () => {
    const readConditions = (time: string) => {
      writeFileSync(join(folder, 'own.yaml'), `name: own\nsteps: [{ crash: all, for: ${time} }]`);
      return read('claims: [{ name: own, scenario: own.yaml }]').map(encodeConditions)[0];
    };
    expect(readConditions('1s')).toBe(readConditions('1s'));
    expect(readConditions('1s')).not.toBe(readConditions('2s'));
  });

  it('identify a bundled scenario by its contents, like a copy of it', () => {
    copyFileSync(join(packageFolder(), 'scenarios/leader-crash.yaml'), join(folder, 'copy.yaml'));
    const [bundled, copy] = read(
      'claims: [{ name: a, scenario: leader-crash }, { name: b, scenario: copy.yaml }]',
    );
    expect(bundled?.scenarioHash).toMatch(/^\w{64}$/);
    expect(bundled?.scenarioHash).toBe(copy?.scenarioHash);
  });

  it('can choose a workload, and then claim its guarantee', () => {
    const text =
      'claims:\n  - name: Nothing is lost\n    workload: set-full\n    expect: violation\n';
    const [claim = DEFAULT_CLAIM] = read(text);
    expect(claim.guarantee).toBe('no element is lost, made up or duplicated');
    expect(toRunOptions(claim)).toEqual({ settings: {}, workload: 'set-full' });
    expect(errorOf(text.replace('set-full', 'kafka'))).toMatch(
      /^splitbrain.yaml:3.*does not support 'kafka'/,
    );
  });

  it('are read with their settings, faults and evidence', () => {
    expect(read(GOOD)[0]).toEqual({
      name: 'Reads by lease',
      settings: { reads: 'lease', maxClockDriftPpm: 1000 },
      faults: ['partition', 'crash'],
      expect: 'linearizable',
      evidence: { operations: 500, timeMs: 120_000, faults: { crash: 3 } },
    });
    expect(read(GOOD)[1]).toMatchObject({ scenario: 'leader-crash', expect: 'violation' });
  });

  it('have names of one line, however YAML breaks them', () => {
    const [folded, literal] = read(
      'name: store\nclaims:\n  - name: >\n      Reads\n      by lease\n  - name: |\n      Two\n      lines\n',
    );
    expect([folded?.name, literal?.name]).toEqual(['Reads by lease', 'Two lines']);
    expect(errorOf('name: store\nclaims: [{ name: " " }]')).toContain(
      'name: expected what is claimed',
    );
  });

  it('have settings and names as they are written, even if they look like numbers', () => {
    const system = { ...bundledSystem('sim'), chooseSettings: (chosen: Settings) => chosen };
    writeFileSync(file, 'claims: [{ name: 2.10, set: { version: 16.10, shards: 3, empty: ~ } }]');
    expect(readClaims(file, system)[0]).toMatchObject({
      name: '2.10',
      settings: { version: '16.10', shards: 3, empty: '~' },
    });
  });

  it('need not be written: a store claims to be linearizable', () => {
    expect(read('name: store')).toEqual([DEFAULT_CLAIM, PLANTED_BUG]);
  });

  it('get a planted bug if none of them expects a violation', () => {
    const promise = GOOD.slice(0, GOOD.indexOf('  - name: Stale'));
    expect(read(promise).map(({ name }) => name)).toEqual(['Reads by lease', PLANTED_BUG.name]);
  });

  it('of the bundled store are correct', () => {
    const path = join(packageFolder(), 'splitbrain.yaml');
    expect(readClaims(path, bundledSystem('docker')).length).toBeGreaterThan(3);
  });

  const mistakes: readonly [what: string, from: string, to: string, message: string][] = [
    [
      'an unknown key',
      'expect:',
      'expct:',
      "10: there is no key 'expct'. Did you mean 'expect'? The keys are: name, set",
    ],
    [
      'unknown evidence',
      'operations:',
      'ops:',
      "6: evidence: there is no key 'ops'. The keys are: operations",
    ],
    ['no name', 'name: Stale reads\n    set', 'set', "7: 'name' is missing. Add what is claimed"],
    ['the same name twice', 'Stale reads', 'Reads by lease', "7: there are two claims 'Reads by"],
    ['a wrong expectation', 'violation', 'bug', '10: expect: expected linearizable or violation'],
    ['an unknown fault', '[partition, crash]', '[crsh]', "5: --faults: there is no fault 'crsh'"],
    ['a wrong setting', 'reads: stale', 'reads: old', '9: --reads must be one of'],
    ['an unknown scenario', 'leader-crash', 'x', "9: --scenario: there is no scenario 'x'"],
    ['a wrong duration', '2m', 'long', "6: time: 'long' is not a duration"],
    [
      'a negative number',
      '500',
      '-5',
      '6: evidence.operations: expected a whole number, such as 10000',
    ],
    ['a fault that never happens', 'crash: 3', 'skew: 3', '6: the runs of this claim never have'],
    ['no list', '\n  - name: Reads', ' x\nother:\n  - name: Reads', '2: claims: expected a list'],
  ];
  for (const [what, from, to, message] of mistakes) {
    it(`with ${what} get an error with file, line and fix`, () => {
      expect(errorOf(GOOD.replace(from, to))).toContain(`splitbrain.yaml:${message}`);
    });
  }
});

describe('claims about transactions', () => {
  const database = {
    ...bundledSystem('sim'),
    nodeCount: 1,
    workloads: ['transactions'],
    consistency: 'serializable',
  } as const;
  const claimsIn = (text: string) => {
    writeFileSync(file, text);
    return readClaims(file, database);
  };

  it('have the consistency that they name, or that of the store', () => {
    const claims = claimsIn('claims: [{ name: a }, { name: b, consistency: snapshot-isolation }]');
    expect(claims.map(({ consistency }) => consistency)).toEqual([
      'serializable',
      'snapshot-isolation',
      'strict-serializable',
    ]);
    expect(claims.at(-1)?.hasPlantedBug).toBe(true);
  });

  it('need no partitions of a single node', () => {
    const [claim] = claimsIn('name: db');
    expect([claim?.name, claim?.evidence.faults]).toEqual([
      'Transactions are serializable',
      { crash: 5, pause: 5 },
    ]);
  });

  it('are refused if the store has none', () => {
    expect(errorOf('claims:\n  - name: a\n    consistency: serializable')).toMatch(
      /^splitbrain.yaml:3: .* has no transactions/,
    );
  });
});

describe('the claims of a store with slow elections', () => {
  const system = { ...bundledSystem('sim'), electionTimeoutMs: 4000 };
  const fitInto = (durationMs: number, isChosen: boolean) => {
    writeFileSync(
      join(folder, 'long.yaml'),
      'name: long\nsteps: [{ at: 70s, crash: n1, for: 1s }]\nrun: { duration: 2m }',
    );
    const claims =
      '[{ name: a, faults: [pause] }, { name: b, faults: [] }, { name: c, scenario: long.yaml }]';
    writeFileSync(file, `claims: ${claims}`);
    return fitClaims(readClaims(file, system), system, { durationMs, isChosen });
  };

  it('get runs that are long enough', () => {
    const lengths = fitInto(40_000, false).map(({ durationMs = 0 }) => durationMs / 1000);
    expect(lengths).toEqual([91, 40, 120, 115]);
  });

  it('get the length that the user chose, or say that it is too short', () => {
    expect(fitInto(600_000, true).filter(({ durationMs }) => durationMs !== undefined)).toEqual([]);
    expect(() => fitInto(40_000, true)).toThrow(/^the claim 'a': --duration: .* at least 91s long/);
  });
});

it('reads the situations that a claim demands, and refuses an unknown one', () => {
  const demand = (name: string) => GOOD.replace('time: 2m', `situations: { ${name}: 4 }`);
  expect(read(demand('split-vote'))[0]?.evidence.situations).toEqual({ 'split-vote': 4 });
  expect(errorOf(demand('split vote'))).toMatch(/yaml:6.*Did you mean 'split-vote'/);
});

it('reads the rules that a claim demands, and refuses an unknown one', () => {
  const demand = (name: string) => GOOD.replace('time: 2m', `rules: { ${name}: 4 }`);
  expect(read(demand('log matching'))[0]?.evidence.rules).toEqual({ 'log matching': 4 });
  expect(errorOf(demand('log-matching'))).toMatch(/yaml:6.*Did you mean 'log matching'/);
});

it('the default evidence has no fault that the seed never draws', () => {
  const system = {
    ...bundledSystem('sim'),
    nodeCount: 1,
    abilitiesOnRequest: new Set(['crash'] as const),
  };
  expect(readClaims(null, system)[0]?.evidence.faults).toEqual({ pause: 5 });
});
