import { expect, test } from 'vitest';
import { listPublicNames } from './testing/public-names.ts';

test('the public names are those of names.txt; vitest -u updates it', async () => {
  const names = [...new Set(await listPublicNames())].sort();
  await expect(`${names.join('\n')}\n`).toMatchFileSnapshot('names.txt');
}, 60_000);
