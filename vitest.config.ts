import { defineConfig } from 'vitest/config';
import { constantImports } from './tools/build/constant-imports.ts';
import { contentFiles } from './tools/build/content-files.mjs';
import { labs } from './tools/build/labs.ts';
import { LIBRARY_ENTRY } from './tools/build/library.ts';
import { moduleCache } from './tools/build/module-cache.ts';
import { startWorlds } from './tools/build/worlds.ts';
import { unitTestFiles } from './tools/check/test-files.ts';
import { V8_FLAGS } from './tools/check/v8-flags.ts';
import { worldCache } from './tools/world-cache/plugin.mjs';

/** Tests that watch code being loaded or add to the simulator's registries need a process of their own. */
const ISOLATED = '**/*.isolated.test.ts';
/** What they build is not what the sources alone would build. */
const isolated = { isolate: true, env: { QUORATE_WORLD_CACHE: 'off' } };
/** Slow tests, which `npm run test:ci` leaves to the gate and the sweep. */
const RELEASE = '**/*.release.test.ts';
/** These need a DOM. A page's stores are global, so each file gets its own. */
const COMPONENTS = '**/*.component.test.tsx';
/** Node has a `localStorage` of its own, which hides happy-dom's. */
const NO_WEB_STORAGE = ['--no-experimental-webstorage'];

const ALL = '{src,test,tools,docs}/**/*.test.{ts,tsx}';

/** The test runs set QUORATE_TESTS, to take the unit tests and the others in checks of their own. */
function everydayFiles(half = process.env.QUORATE_TESTS) {
  if (half === 'unit') return { include: unitTestFiles() };
  return {
    include: [ALL],
    exclude: [ISOLATED, RELEASE, COMPONENTS, ...(half === 'integration' ? unitTestFiles() : [])],
  };
}

export default defineConfig({
  plugins: [labs(), contentFiles(), startWorlds(), worldCache(), moduleCache(), constantImports()],
  // The manual's example imports the library as its readers do.
  resolve: { alias: { quorate: LIBRARY_ENTRY } },
  test: {
    // Only there to end a test that hangs: speed is measured by `npm run bench`.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    // Worlds are immutable, so test files can share the loaded simulator and the start worlds that it has built.
    isolate: false,
    maxWorkers: '100%',
    tags: [{ name: 'release', description: 'Repeats what another test covers: see src/kernel/test-runs.ts.' }],
    setupFiles: ['test/settle-imports.ts', ...(process.env.QUORATE_TEST_PART ? ['tools/check/test-part.ts'] : [])],
    execArgv: [...V8_FLAGS],
    coverage: {
      include: ['src/**/*.ts'],
      exclude: ['src/pages/**'],
      reporter: ['html', 'json', 'text-summary'],
      reportsDirectory: 'coverage/tests',
      reportOnFailure: true,
    },
    // Projects share no worker, and each worker imports and optimizes the whole simulator. So there are few of them.
    projects: [
      {
        extends: true,
        test: { name: 'everyday', ...everydayFiles() },
      },
      { extends: true, test: { name: 'isolated', include: [`{src,test}/${ISOLATED}`], ...isolated } },
      {
        extends: true,
        test: {
          name: 'components',
          include: [`src/${COMPONENTS}`],
          environment: 'happy-dom',
          isolate: true,
          execArgv: NO_WEB_STORAGE,
          setupFiles: ['test/components/setup.ts'],
        },
      },
      { extends: true, test: { name: 'release', include: [`{src,test,tools}/${RELEASE}`] } },
    ],
  },
});
