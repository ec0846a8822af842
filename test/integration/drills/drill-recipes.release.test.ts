import { expect, test } from 'vitest';
import { builtInCauses } from '../../../src/drills/library';
import { drillOfCause, passingRecipes } from './blind-recipes';

/** The causes that a recipe really cures. src/drills/README.md lists them too. */
const CURES = {
  'cleanup and reboot': ['guest-paused', 'majority-stopped', 'red-health'],
  'sync, start, release and clean up': [
    'fencing-disabled',
    'forgotten-ban',
    'maintenance-mode',
    'majority-stopped',
    'not-enabled',
    'old-config-version',
    'waiting-for-all',
  ],
};

test.each(builtInCauses())('a blind recipe passes $id only if it is the cure', async (cause) => {
  const cures = Object.entries(CURES).flatMap(([recipe, causes]) => (causes.includes(cause.id) ? recipe : []));
  expect(await passingRecipes(drillOfCause(cause))).toEqual(cures);
});
