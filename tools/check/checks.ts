import { existsSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import type { Demand } from '../../src/lab/prover/demands';
import { canHaveChromium, ensureChromium, ensureHeadlessShell } from '../browsers.mjs';
import { NOTICES_FILE } from '../build/notices/notices';
import { listFolder } from '../folders';
import { findNode } from '../smoke/node-versions';
import { byAuditOfBundle } from './audit';
import type { Check } from './check';
import { node, npm, quorate, tool } from './commands';
import { byPlaywrightReport, byVitestReport } from './reports';

interface Setting {
  /** An empty folder that lasts for this run. */
  readonly scratch: string;
  readonly cores: number;
}

/** An exam repeats the same trials from lab to lab, so `npm test` takes those of one lab for each kind of cluster. */
const LABS_WITH_EVERYDAY_EXAMS = [
  'lvm',
  'gfs2',
  'drbd',
  'sbd',
  'third-vote',
  'booth',
  'bonded-link',
  'fence-race',
  'pg-replication',
  'ha-guest',
  'keepalived',
];

/** Taking an exam begins with checking the lab's solutions. */
const labsWithoutExam = () =>
  listFolder('labs').filter((id) => existsSync(join('labs', id, 'lab.yaml')) && !LABS_WITH_EVERYDAY_EXAMS.includes(id));

/** The current tools get these labs' hints in another syntax. */
const LABS_WITH_RESPELLED_HINTS = ['lost-uplink', 'lone-survivor'];

/** The clues or the effect of these causes differ between the tool sets. */
const VERSION_DEPENDENT_CAUSES = ['disabled-dependency', 'wrong-interface', 'anti-colocation'];

const EVERYDAY = ['--project=!release', '--tagsFilter=!release'];

const NO_BROWSER =
  'no browser was found: install Chrome or Edge, set CHROMIUM_PATH, or run npx playwright install chromium';

const releaseOnly = true;

/**
 * Every check, in the order in which they start. Long checks that use one core come first, and those that spread over all cores last,
 * so that no core is idle at the end.
 */
export function allChecks(setting: Setting, ratchet: readonly Check[]): Check[] {
  const { cores } = setting;
  // Each further worker of Vitest imports and optimizes the whole simulator again.
  const half = Math.ceil(cores / 2);
  return [
    // Bundles the command once, instead of in each check that finds no bundle.
    { name: 'command', command: quorate('--version') },
    { name: 'build', command: tool('vite', 'build', '--logLevel', 'warn') },
    { ...subcommand('lab proofs', 'lab', 'check', '--strict'), releaseOnly },
    vitest('everyday tests', EVERYDAY, half, setting),
    { ...vitest('unit tests', [...EVERYDAY, 'src/', 'tools/'], half, setting), coveredBy: 'everyday tests' },
    { ...vitest('integration tests', [...EVERYDAY, 'test/'], half, setting), coveredBy: 'everyday tests' },
    { ...labs('lab solutions', ['solution'], labsWithoutExam()), coveredBy: 'lab proofs' },
    { ...labs('lab exams', ['exam'], LABS_WITH_EVERYDAY_EXAMS), coveredBy: 'lab proofs' },
    // They often wait for simulated time, so they share their cores with other checks.
    { ...playwright('browser tests', '--grep', setting), cores: half, needs: ['build'] },
    { ...subcommand('drills', 'drill', 'check', '--count', '10'), releaseOnly },
    { ...withCurrentTools(labs('lab solutions', ['solution', 'exam', 'symptom'])), releaseOnly },
    { ...withCurrentTools(labs('lab hints', ['hints'], LABS_WITH_RESPELLED_HINTS)), releaseOnly },
    {
      ...withCurrentTools(subcommand('drills', 'drill', 'check', '--base', 'web', ...VERSION_DEPENDENT_CAUSES)),
      releaseOnly,
    },
    {
      name: 'installation',
      command: node('tools/run.mjs', 'tools/smoke/installation.ts', '--reuse-build'),
      needs: ['build'],
      releaseOnly,
    },
    { name: 'checkout with CRLF', command: node('tools/run.mjs', 'tools/smoke/checkout.ts', '--crlf'), releaseOnly },
    { ...checkoutOnNode(24), releaseOnly },
    {
      name: 'page in one file',
      command: npm('run', '-s', 'build:file', '--', '--logLevel', 'error'),
      // For the start worlds that it has made.
      needs: ['build'],
      releaseOnly,
    },
    { name: 'mutation tests', command: npm('run', '-s', 'mutate', '--', '--cores', '1'), releaseOnly },
    {
      name: 'vulnerabilities',
      command: npm('audit', '--json'),
      needs: ['build'],
      judge: byAuditOfBundle(join('dist', NOTICES_FILE)),
      releaseOnly,
    },
    // Each further thread works out the shared types again, and other checks keep the cores busy anyway.
    { name: 'types', command: tool('tsc', '--noEmit', '--singleThreaded') },
    { name: 'lint by Biome', command: tool('biome', 'check', '--error-on-warnings') },
    { name: 'lint by own rules', command: node('tools/run.mjs', 'tools/tidy/main.ts') },
    { name: 'unused code', command: tool('knip') },
    ...ratchet,
    { ...vitest('repetitions', ['--project=!release', '--tagsFilter=release'], 1, setting), releaseOnly },
    { ...vitest('slow tests', ['--project=release'], cores, setting), releaseOnly },
    { ...playwright('more browser tests', '--grep-invert', setting), needs: ['page in one file'], releaseOnly },
  ];
}

const subcommand = (name: string, ...args: string[]): Check => ({
  name,
  command: quorate(...args),
  needs: ['command'],
});

const labs = (name: string, demands: readonly Demand[], ids: readonly string[] = []) =>
  subcommand(name, 'lab', 'check', '--strict', '--only', demands.join(), ...ids);

const withCurrentTools = (check: Check): Check => ({
  ...check,
  name: `${check.name}, current tools`,
  command: [...check.command, '--tools', 'current'],
});

function checkoutOnNode(major: number): Check {
  const program = findNode(major);
  return {
    name: `checkout on Node ${major}`,
    command: [program ?? 'node', 'tools/run.mjs', 'tools/smoke/checkout.ts'],
    unavailable: program ? undefined : `Node ${major} is neither on the PATH nor listed in QUORATE_NODES`,
  };
}

function vitest(name: string, filters: readonly string[], cores: number, { scratch }: Setting): Check {
  const report = join(scratch, `${name}.json`);
  const reporters = ['--reporter=default', '--reporter=./tools/check/vitest-reporter.ts'];
  return {
    name,
    command: tool('vitest', 'run', ...filters, ...reporters),
    cores,
    setUp: async () => ({
      VITEST_MAX_WORKERS: String(cores),
      QUORATE_REPORT: report,
    }),
    judge: byVitestReport(report),
  };
}

function playwright(name: string, filter: '--grep' | '--grep-invert', { scratch, cores }: Setting): Check {
  const report = join(scratch, `${name}.json`);
  // Playwright empties its output folder, so two runs at once can't share one.
  const output = join('node_modules/.cache/e2e', name.replaceAll(' ', '-'));
  return {
    name,
    command: tool('playwright', 'test', filter, '@everyday', `--workers=${Math.min(cores, 2)}`, `--output=${output}`),
    cores,
    // CI must not pass without its browser tests.
    unavailable: process.env.CI || canHaveChromium() ? undefined : NO_BROWSER,
    setUp: async () => {
      ensureChromium();
      ensureHeadlessShell();
      return { PORT: await freePort(), PLAYWRIGHT_JSON_OUTPUT_NAME: report };
    },
    judge: byPlaywrightReport(report),
  };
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
