import { defineConfig } from 'vitest/config';
import { labs } from './tools/build/labs.ts';
import { startWorlds } from './tools/build/worlds.ts';

/** Tests that watch code being loaded or add to the simulator's registries need a process of their own. */
const ISOLATED = '**/*.isolated.test.ts';

export default defineConfig({
  plugins: [labs(), startWorlds()],
  test: {
    // Only there to end a test that hangs: speed is measured by `npm run bench`.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    // Worlds are immutable, so test files can share the loaded simulator and the start worlds that it has built.
    isolate: false,
    maxWorkers: '100%',
    projects: [
      {
        extends: true,
        test: { name: 'unit', include: ['{src,tools}/**/*.test.ts'], exclude: [ISOLATED, 'tools/build/**'] },
      },
      {
        extends: true,
        test: { name: 'integration', include: ['{test,tools/build}/**/*.test.ts'], exclude: [ISOLATED] },
      },
      { extends: true, test: { name: 'unit-isolated', include: [`src/${ISOLATED}`], isolate: true } },
      { extends: true, test: { name: 'integration-isolated', include: [`test/${ISOLATED}`], isolate: true } },
    ],
  },
});
