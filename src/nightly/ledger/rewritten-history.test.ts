/** On which branch a bug counts after Git's history was rewritten. */
import { expect, it, onTestFinished } from 'vitest';
import { commitOf, makeAncestryFinder } from '../../base/commit.ts';
import { temporaryFolder } from '../../cli/testing/command.ts';
import type { StoredNight } from '../night-folder.ts';
import { describeStore } from '../pages/store-rows.ts';
import { StoreHistory } from '../testing/lives/history.ts';
import {
  addUpNights,
  bugLine,
  makeCount,
  makePromises,
  nightOf,
  PROMISE,
} from '../testing/nights.ts';

/** A store whose branch has shown a bug in its first night. */
function findOnBranch() {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  const history = new StoreHistory(path);
  history.commit({ overwrites: true });
  const lines = [1, 2, 3].map((seed) => bugLine(seed, 'stale read'));
  const nights: StoredNight[] = [
    nightOf(1, { commit: commitOf(path), counts: [makeCount(3, 0)] }, lines),
  ];
  /** Makes a night with so many passes, and returns the state of the bug after it. */
  const night = (passes = 0) => {
    const promises = { ...makePromises(PROMISE), findAncestry: makeAncestryFinder(path) };
    const number = nights.length + 1;
    const changes = { version: `v${number}`, commit: commitOf(path), counts: [makeCount(passes)] };
    const pastNights = addUpNights([...nights, nightOf(number, changes)], promises);
    nights.push(pastNights.last);
    return describeStore(pastNights, promises, '').bugs[0]?.state;
  };
  return { history, night };
}

const editMain = (history: StoreHistory, file = 'main.go') => {
  history.git('checkout', 'main');
  history.commit({ file });
};
const seeOnlyMain = (history: StoreHistory) => {
  history.git('remote', 'add', '--track', 'main', 'origin', '.');
  history.deleteBranch();
  history.git('reflog', 'expire', '--expire', 'now', '--all');
};

it.each<[string, (history: StoreHistory) => void]>([
  ['an amend that rewrites it', (history) => history.commit({ amends: true, overwrites: true })],
  ['a squash of a branch that stays', (history) => history.squash()],
  [
    'a squash of a branch that goes on',
    (history) => {
      history.squash();
      history.git('checkout', 'work');
      history.commit({ overwrites: true });
      editMain(history);
    },
  ],
  ...[false, true].map((isPruned): [string, (history: StoreHistory) => void] => [
    `a squash that replaces its lines, ${isPruned ? 'in a fresh clone' : 'of a deleted branch'}`,
    (history) => {
      history.commit({ overwrites: true });
      history.squash();
      history.deleteBranch({ isPruned });
    },
  ]),
  [
    'a squash, in a clone that cannot see the branch',
    (history) => {
      history.commit({ overwrites: true });
      history.squash();
      seeOnlyMain(history);
    },
  ],
])('a bug counts after %s', (_, rewrite) => {
  const { history, night } = findOnBranch();
  rewrite(history);
  expect(night()).toBe('not reproduced');
});

it.each<[string, (history: StoreHistory) => void]>([
  ['main edits the same file', (history) => editMain(history)],
  [
    'its branch was abandoned',
    (history) => {
      editMain(history, 'other.go');
      history.deleteBranch();
    },
  ],
  [
    'a clone cannot see its branch',
    (history) => {
      editMain(history);
      seeOnlyMain(history);
    },
  ],
])('a bug stays on its branch if %s', (_, change) => {
  const { history, night } = findOnBranch();
  change(history);
  expect(night()).toBe('other branch');
});

it.each([false, true])('passes on main before a squash fix nothing (pruned: %s)', (isPruned) => {
  const { history, night } = findOnBranch();
  editMain(history);
  expect(night(500)).toBe('other branch');
  history.squash();
  history.deleteBranch({ isPruned });
  expect(night()).toBe('not reproduced');
  history.commit();
  expect(night(500)).toBe('fixed');
});
