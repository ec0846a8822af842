import { join } from 'node:path';
import { recordedLabs } from '../evidence/files';
import { listFiles } from '../folders';
import type { Check, Setting } from './check';
import { tool } from './commands';
import { byVitestReport } from './reports';
import { filesWithRepetitions } from './test-files';

const EVERYDAY = '--tagsFilter=!release';
const SLOW = ['--project=release'];
const REPEATED = ['--project=!release', '--tagsFilter=release'];

/** The slow tests and repetitions that the gate runs, by their paths. All others are the sweep's. */
const IN_GATE = {
  recordings:
    /^test\/conformance\/|^test\/integration\/(real-|agents\/experiments|pacemaker\/pcs-votes|shell\/bash\/compat)/,
  'earlier releases': /^test\/released\/|^src\/drills\/released\//,
  'build and manual': /^tools\/(?!prose)/,
};

/** Into how many checks a long table is divided. Its tests must not depend on each other. */
const PARTS = new Map([
  ['test/cases/exercises.test.ts', 4],
  ['test/cases/grading.release.test.ts', 12],
  ['test/cases/stress.release.test.ts', 6],
  ['test/integration/analysis/planted.release.test.ts', 12],
  ['test/integration/drills/drill-recipes.release.test.ts', 6],
  ['test/integration/lab/solution-limits.release.test.ts', 10],
]);

const RECORDED_RESULTS = 'test/released/recorded-results.release.test.ts';
/** The gate replays the results of these labs, which differ in their storage and their kind of grading. */
const RECORDED_SAMPLE = ['first-cluster', 'two-node', 'lvm', 'drbd-by-hand', 'break-restart'];

const slowFiles = () =>
  ['src', 'test', 'tools']
    .flatMap((folder) => listFiles(folder).map((path) => `${folder}/${path}`))
    .filter((path) => path.endsWith('.release.test.ts') && path !== RECORDED_RESULTS);

export function vitestChecks(setting: Setting): Check[] {
  const everyday = (half: string, project: string, cores: number): Check => ({
    ...vitest(`${half} tests`, [project, EVERYDAY], setting, { QUORATE_TESTS: half, VITEST_MAX_WORKERS: `${cores}` }),
    cores,
    isDivisible: true,
  });

  return [
    // They take longer than the rest of CI together, so they would otherwise leave cores idle at the end.
    everyday('integration', '--project=!release', setting.cores),
    // Each further worker imports the sources again, and other checks keep the remaining cores busy.
    { ...everyday('unit', '--project=everyday', Math.ceil(setting.cores / 2)), run: 'quick' },
    ...laterChecks('slow tests', SLOW, slowFiles(), setting),
    ...laterChecks('repetitions', REPEATED, filesWithRepetitions(), setting),
    ...recordedResultChecks(setting),
  ];
}

function recordedResultChecks(setting: Setting): Check[] {
  const replay = (name: string, labs: readonly string[]) =>
    vitest(name, [...SLOW, RECORDED_RESULTS], setting, { QUORATE_LABS: labs.join() });
  const labs = new Set(recordedLabs().map(({ lab }) => lab));

  return [
    { ...replay('sample of recorded results', RECORDED_SAMPLE), run: 'release' },
    ...[...labs].map((lab): Check => ({ ...replay(`recorded results ${lab}`, [lab]), run: 'sweep' })),
  ];
}

function laterChecks(kind: string, filters: readonly string[], files: readonly string[], setting: Setting): Check[] {
  const gate = Object.entries(IN_GATE).flatMap(([subject, pattern]): Check[] => {
    const chosen = files.filter((path) => pattern.test(path));
    if (chosen.length === 0) return [];

    return [{ ...vitest(`${kind} of ${subject}`, [...filters, ...chosen], setting), run: 'release' }];
  });

  const others = files.filter((path) => !Object.values(IN_GATE).some((pattern) => pattern.test(path)));
  const sweep = others.flatMap((path) => {
    const count = PARTS.get(path);
    if (!count) return vitest(`${kind} ${path}`, [...filters, path], setting);

    const parts = Array.from({ length: count }, (_, at) => `${at + 1}/${count}`);
    return parts.map((part) =>
      vitest(`${kind} ${path} ${part}`, [...filters, path], setting, { QUORATE_TEST_PART: part }),
    );
  });

  return [...gate, ...sweep.map((check): Check => ({ ...check, run: 'sweep' }))];
}

function vitest(
  name: string,
  filters: readonly string[],
  { scratch }: Setting,
  env: Record<string, string> = {},
): Check {
  const report = join(scratch, `${encodeURIComponent(name)}.json`);

  return {
    name,
    command: tool('vitest', 'run', ...filters, '--reporter=default', '--reporter=./tools/check/vitest-reporter.ts'),
    setUp: async () => ({ VITEST_MAX_WORKERS: '1', QUORATE_TESTS: 'all', QUORATE_REPORT: report, ...env }),
    judge: byVitestReport(report),
  };
}
