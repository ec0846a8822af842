import { expect, test } from 'vitest';
import { GENERATED_PAGES } from './reference';

test.each(Object.entries(GENERATED_PAGES))('%s is up to date (`npm run generate` writes it)', async (path, write) => {
  await expect(await write()).toMatchFileSnapshot(`../../${path}`);
});
