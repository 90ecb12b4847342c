import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { folder, useFolder } from '../../../checker/formats/testing/history-files.ts';
import { checkFiles } from './check-files.ts';

useFolder();

test('a compressed Jepsen folder is one history, and its log says what to check', async () => {
  const run = join(folder, 'store/lists/20260101T000000');
  // The read is stale, which only the strict levels forbid.
  const history = `{:process 0 :type :invoke :f :txn :value [[:append 1 7]]}
{:process 0 :type :ok :f :txn :value [[:append 1 7]]}
{:process 1 :type :invoke :f :txn :value [[:r 1 nil]]}
{:process 1 :type :ok :f :txn :value [[:r 1 nil]]}
`;
  const files = {
    'history.edn.gz': history,
    'history.txt.gz': '0\t:invoke\t:txn\t[[:append 1 7]]\n',
    'jepsen.log.gz': '{:workload :append\n :consistency-models [:serializable]}\n',
  };
  mkdirSync(run, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(run, name), gzipSync(text));
  writeFileSync(join(run, 'results.edn'), '{:valid? true}\n');
  const result = { verdict: 'valid', result: { consistency: 'serializable' } };
  expect(await checkFiles([run], {})).toMatchObject([{ result }]);
  const strict = await checkFiles([run], { consistency: 'strict-serializable' });
  expect(strict).toMatchObject([{ result: { verdict: 'violation' } }]);
});
