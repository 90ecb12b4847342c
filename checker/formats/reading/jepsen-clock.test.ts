import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkHistoryFiles } from '../index.ts';
import { folder, useFolder } from '../testing/history-files.ts';

useFolder();

/** Writes events like `ok 0 read 5 @12`: the type, the process, f, the value, and a time in s. */
function write(name: string, events: string): string {
  const lines = events.split(', ').map((event) => {
    const [type, process, f, value, at] = event.split(' ');
    const time = at === undefined ? '' : ` :time ${Number(at.slice(1)) * 1e9}`;
    return `{:type :${type} :process ${process} :f :${f} :value ${value}${time}}\n`;
  });
  writeFileSync(join(folder, name), lines.join(''));
  return join(folder, name);
}

test('--max-lateness uses the times of a Jepsen file', async () => {
  const file = write(
    'late.edn',
    'invoke 0 write 3 @0, info 0 write 3 @1, invoke 1 read nil @20, ok 1 read nil @21, invoke 1 read nil @22, ok 1 read 3 @23',
  );
  const check = (maxLatenessMs: number) => checkHistoryFiles([file], { maxLatenessMs });
  expect(await check(30_000)).toMatchObject([{ verdict: 'valid' }]);
  expect(await check(5_000)).toMatchObject([{ verdict: 'violation' }]);
});

test('the lines give the order, even if times fall or are missing', async () => {
  const file = write(
    'falls.edn',
    'invoke 0 write 3 @1, ok 0 write 3 @9, invoke 1 read nil @4, ok 1 read nil @5',
  );
  const remarks = [expect.stringContaining('the verdict is valid: pass --fields time=time')];
  expect(await checkHistoryFiles([file])).toMatchObject([
    { verdict: 'violation', notes: { remarks } },
  ]);
  const partly = write(
    'partly.edn',
    'invoke 0 write 3 @1, ok 0 write 3, invoke 1 read nil, ok 1 read nil',
  );
  expect(await checkHistoryFiles([partly])).toMatchObject([{ verdict: 'violation' }]);
});

test('the files of independent keys are not merged, although their times overlap', async () => {
  const files = [
    write('one.edn', 'invoke 0 write 3 @0, ok 0 write 3 @1, invoke 0 read nil @6, ok 0 read 3 @7'),
    write('two.edn', 'invoke 1 read nil @3, ok 1 read nil @4'),
  ];
  expect(await checkHistoryFiles(files)).toMatchObject([
    { verdict: 'valid' },
    { verdict: 'valid' },
  ]);
});
