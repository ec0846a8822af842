import { expect, test } from 'vitest';
import { worldSchema } from './world-schema';

test('the schema of world files matches the types (update it with `npm run generate`)', async () => {
  await expect(await worldSchema()).toMatchFileSnapshot('../src/simulation/validation/world-schema.json');
});
