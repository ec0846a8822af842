import { join } from 'node:path';
import { NOTICES_FILE } from '../build/notices/notices';
import { MODULES } from '../mutation/modules.mjs';
import { byAuditOfBundle } from './audit';
import { browserChecks } from './browser-checks';
import type { Check, Setting } from './check';
import { node, npm, quorate, tool } from './commands';
import { contentChecks } from './content-checks';
import { vitestChecks } from './vitest-checks';

/** The checks of all runs. */
export function allChecks(setting: Setting, ratchet: readonly Check[]): Check[] {
  return [
    // Bundles the command once, instead of in each check that finds no bundle.
    { name: 'command', command: quorate('--version'), run: 'quick' },
    // It makes the start worlds on every core. A test that ran meanwhile would make them again, instead of finding them cached.
    { name: 'build', command: tool('vite', 'build', '--logLevel', 'warn'), cores: setting.cores },
    ...vitestChecks(setting),
    ...contentChecks(),
    ...browserChecks(setting),
    {
      name: 'installation',
      command: node('tools/run.mjs', 'tools/smoke/installation.ts', '--reuse-build'),
      needs: ['build'],
      run: 'release',
    },
    { name: 'checkout with CRLF', command: node('tools/run.mjs', 'tools/smoke/checkout.ts', '--crlf'), run: 'sweep' },
    { name: 'checkout with LF', command: node('tools/run.mjs', 'tools/smoke/checkout.ts'), run: 'sweep' },
    {
      name: 'page in one file',
      command: npm('run', '-s', 'build:file', '--', '--logLevel', 'error'),
      // For the start worlds that it has made.
      needs: ['build'],
      run: 'release',
    },
    ...Object.keys(MODULES).map(mutationTests),
    {
      name: 'vulnerabilities',
      command: npm('audit', '--json'),
      needs: ['build'],
      judge: byAuditOfBundle(join('dist', NOTICES_FILE)),
      run: 'release',
    },
    // Each further thread works out the shared types again, and other checks keep the cores busy anyway.
    { name: 'types', command: tool('tsc', '--noEmit', '--singleThreaded'), run: 'quick' },
    { name: 'lint by Biome', command: tool('biome', 'check', '--error-on-warnings'), run: 'quick' },
    { name: 'lint by own rules', command: node('tools/run.mjs', 'tools/tidy/main.ts'), run: 'quick' },
    { name: 'unused code', command: tool('knip') },
    ...ratchet,
  ];
}

const mutationTests = (module: string): Check => ({
  name: `mutation tests ${module}`,
  command: node('tools/mutation/main.mjs', '--cores', '1', module),
  run: 'sweep',
});
