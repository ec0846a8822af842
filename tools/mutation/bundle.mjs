// `node tools/mutation/bundle.mjs MODULE`, in Stryker's copy of the sources: bundles the module's tests as bundled/tests.js.
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { build, normalizePath } from 'vite';
import { contentFiles } from '../build/content-files.mjs';
import { MODULES } from './modules.mjs';

const API = normalizePath(resolve('tools/mutation/test-api.mjs'));

const imports = MODULES[process.argv[2]].tests.map((name) => `import './${name}.test.ts';\n`);
writeFileSync('tests.js', `${imports.join('')}export { collect } from './tools/mutation/test-api.mjs';\n`);

await build({
  configFile: false,
  logLevel: 'warn',
  plugins: [
    contentFiles(),
    {
      name: 'quorate-test-api',
      enforce: 'pre',
      resolveId: (id, importer) => (id === 'vitest' && importer !== API ? API : undefined),
      transform: (code, id) =>
        id.endsWith('.test.ts') ? `${code}\nimport { endFile } from 'vitest';\nendFile();\n` : undefined,
    },
  ],
  build: {
    ssr: 'tests.js',
    outDir: 'bundled',
    target: 'node26',
    rolldownOptions: { output: { codeSplitting: false } },
  },
});
