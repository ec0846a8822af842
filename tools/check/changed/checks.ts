import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Check } from '../check';
import { node, quorate, tool } from '../commands';
import { byVitestReport } from '../reports';
import type { Selection } from './selection';

/** More paths might not fit into a command line on Windows, so the whole project is linted instead. */
const PATHS_MAX = 200;
/** Further threads would each resolve the shared types again. */
const INCREMENTAL = ['--singleThreaded', '--incremental', '--tsBuildInfoFile', 'node_modules/.cache/tsbuildinfo'];

const asOperands = (paths: readonly string[]) => (paths.length <= PATHS_MAX ? paths : []);

export function checksFor(changed: readonly string[], selection: Selection, scratch: string): Check[] {
  const { tests, transcripts, labs, chapters } = selection;
  const existing = changed.filter((path) => existsSync(path));
  const sources = existing.filter((path) => /\.tsx?$/.test(path));
  const checks: Check[] = [];

  if (tests.length + transcripts.length > 0) checks.push(nearestTests(selection, join(scratch, 'vitest.json')));
  if (chapters.length > 0) checks.push(chapterTests(chapters, join(scratch, 'chapters.json')));
  if (labs.length > 0)
    checks.push({
      name: 'lab solutions',
      command: quorate('lab', 'check', '--strict', '--only=solution,exam', ...labs),
    });
  if (changed.some((path) => /\.(m?ts|tsx|json)$/.test(path)))
    checks.push({ name: 'types', command: tool('tsc', '--noEmit', ...INCREMENTAL) });
  if (sources.length > 0)
    checks.push({
      name: 'lint by own rules',
      command: node('tools/run.mjs', 'tools/tidy/main.ts', ...asOperands(sources)),
    });
  if (existing.length > 0) {
    const options = ['--error-on-warnings', '--no-errors-on-unmatched', '--files-ignore-unknown=true'];
    checks.push({ name: 'lint by Biome', command: tool('biome', 'check', ...options, ...asOperands(existing)) });
  }
  return checks;
}

function nearestTests({ tests, transcripts }: Selection, report: string): Check {
  const files = transcripts.length > 0 ? [...tests, 'test/examples/examples.test.ts'] : tests;
  return vitestCheck('nearest tests', files, report, { QUORATE_TRANSCRIPTS: transcripts.join() });
}

/** Plays the chapters' commands, questions and figures. */
function chapterTests(ids: readonly string[], report: string): Check {
  const files = ['test/integration/course/course.release.test.ts'];
  return vitestCheck('chapters', files, report, { QUORATE_CHAPTERS: ids.join() });
}

function vitestCheck(name: string, files: readonly string[], report: string, variables: Record<string, string>): Check {
  return {
    name,
    command: tool('vitest', 'run', ...files, '--reporter=default', '--reporter=./tools/check/vitest-reporter.ts'),
    // Each further worker would import the whole simulator again.
    setUp: async () => ({ VITEST_MAX_WORKERS: '1', QUORATE_REPORT: report, ...variables }),
    judge: byVitestReport(report),
  };
}
