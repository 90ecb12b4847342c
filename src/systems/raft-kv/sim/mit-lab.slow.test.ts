import { describe, expect, it } from 'vitest';
import { type Lab, labTest } from './testing/lab.ts';
import { churn, figure8, membershipChurn } from './testing/lab-actions.ts';
import { figure8Unreliable, makeUnreliable, PAPER_ELECTIONS } from './testing/unreliable-links.ts';

/** The long tests of MIT 6.5840, lab 3C, with their full length and more seeds. */
describe('long tests', { tags: 'nightly' }, () => {
  it.each(['crash', 'powerCut'] as const)(
    'Figure8: a thousand leaders fail by %s (seeds 1001, 1002)',
    async (death) => {
      for (let seed = 1001; seed <= 1002; seed++) {
        await labTest(seed, 5, (lab) => figure8(lab, death, 1000))();
      }
    },
  );

  it('members change while nodes crash and are cut off, for forty rounds (seeds 1021 to 1030)', async () => {
    let accepted = 0;
    const script = async (lab: Lab) => {
      accepted += await membershipChurn(lab, 40);
    };
    const snapshots = { every: 20, afterwards: () => {} };
    for (let seed = 1021; seed <= 1030; seed++) {
      await labTest(seed, 6, script, { spares: 3, snapshots })();
    }
    expect(accepted).toBeGreaterThan(100);
  });

  it('ReliableChurn: acknowledged writes survive forty rounds (seeds 1011 to 1013)', async () => {
    for (let seed = 1011; seed <= 1013; seed++) {
      await labTest(seed, 5, async (lab) => {
        expect(await churn(lab, 40)).toBeGreaterThan(250);
      })();
    }
  });

  it('Figure8Unreliable: loses nothing in a thousand rounds (seeds 1031 to 1035)', async () => {
    for (let seed = 1031; seed <= 1035; seed++) {
      const script = async (lab: Lab) => {
        expect(await figure8Unreliable(lab, 1000)).toBeGreaterThan(10);
      };
      await labTest(seed, 5, script, { settings: PAPER_ELECTIONS })();
    }
  });

  it('UnreliableChurn: acknowledged writes survive two hundred rounds (seeds 1041 to 1045)', async () => {
    for (let seed = 1041; seed <= 1045; seed++) {
      await labTest(seed, 5, async (lab) => {
        await makeUnreliable(lab);
        expect(await churn(lab, 200)).toBeGreaterThan(150);
      })();
    }
  });
});
