import { existsSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { DEMANDS, type Demand } from '../../src/lab/prover/demands';
import { ensureChromium, ensureHeadlessShell } from '../browsers.mjs';
import { playwrightCounts, vitestCounts } from './reports';
import type { Check } from './runner';

const SHARED = fileURLToPath(new URL('../../../shared', import.meta.url));
const RECORDINGS = join(SHARED, 'oracle', 'cluster');

const LAB_CHECK = ['node', 'bin/quorate.mjs', 'lab', 'check'] as const;
const MUTANT_DEMANDS: readonly Demand[] = ['spelling', 'harm', 'typo'];
const PLAIN_DEMANDS = DEMANDS.filter((demand) => !MUTANT_DEMANDS.includes(demand));

/** Mutants of every lab would take many minutes, so they are left to `quorate lab check`. These labs are quick. */
const LABS_WITH_MUTANTS = ['fence-race', 'broken-fence', 'tie-breaker'];

/** Every check, in the order in which each queue runs them. Test runners write their reports into the given folder. */
export function allChecks(reports: string): Check[] {
  const vitest = (kind: string): Check => {
    const report = join(reports, `${kind}.json`);
    return {
      name: `${kind} tests`,
      command: [
        'npx',
        'vitest',
        'run',
        `--project=${kind}*`,
        '--reporter=default',
        '--reporter=json',
        `--outputFile.json=${report}`,
      ],
      setUp: async (): Promise<Record<string, string>> =>
        existsSync(RECORDINGS) ? { QUORATE_RECORDINGS: RECORDINGS } : {},
      count: () => vitestCounts(report),
    };
  };
  const browserReport = join(reports, 'browser.json');
  return [
    { name: 'types', command: ['npx', 'tsc', '--noEmit'] },
    { name: 'lint', command: ['npm', 'run', '-s', 'lint'] },
    { name: 'unused code', command: ['npx', 'knip'] },
    vitest('unit'),
    { name: 'build', command: ['npx', 'vite', 'build', '--logLevel', 'warn'] },
    { name: 'page in one file', command: ['npm', 'run', '-s', 'build:file', '--', '--logLevel', 'error'] },
    { name: 'installation', command: ['node', 'tools/installation.mjs', '--reuse-build'] },
    vitest('integration'),
    {
      name: 'browser tests',
      command: ['npx', 'playwright', 'test'],
      setUp: async () => {
        ensureChromium();
        ensureHeadlessShell();
        return { PORT: await freePort(), PLAYWRIGHT_JSON_OUTPUT_NAME: browserReport };
      },
      count: () => playwrightCounts(browserReport),
    },
    { name: 'labs', command: [...LAB_CHECK, '--strict', '--only', PLAIN_DEMANDS.join()], background: true },
    {
      name: 'mutants of labs',
      command: [...LAB_CHECK, '--strict', '--only', MUTANT_DEMANDS.join(), ...LABS_WITH_MUTANTS],
      background: true,
    },
    // A sample: the drills of ten seeds take about a minute.
    { name: 'drills', command: ['node', 'bin/quorate.mjs', 'drill', 'check', '--count', '10'], background: true },
    {
      name: 'conformance',
      command: ['node', 'tools/run.mjs', 'tools/conformance.ts', SHARED],
      background: true,
      unavailable: existsSync(SHARED) ? undefined : 'the recordings of ../shared are not here',
    },
  ];
}

/** A port that nobody listens on, so that no other build is tested by mistake. */
function freePort(): Promise<string> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => resolve(String(port)));
    });
  });
}
