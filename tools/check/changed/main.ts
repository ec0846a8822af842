// `npm run check:changed -- [--since COMMIT] [--list] [PATH…]`: the checks that are nearest to the changed files.
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { runChecks } from '../runner';
import { summary } from '../summary';
import { checksFor } from './checks';
import { changedSince, projectFiles } from './git';
import { type Selection, select } from './selection';

function filesAt(path: string): string[] {
  const files = projectFiles(path);
  if (files.length === 0) throw new Error(`The project has no file at ${path}.`);
  return files;
}

const describe = ({ tests, transcripts, labs, chapters, untested }: Selection): string[] => [
  ...[...tests, ...transcripts, ...labs.map((id) => `labs/${id}`)].map((path) => `chosen: ${path}`),
  ...chapters.map((id) => `chosen: the chapter ${id}`),
  ...untested.map((path) => `NO TEST CHOSEN for ${path}`),
  'Left to npm run test:ci: all other tests and labs, recordings, builds, the browser, generated files, import cycles and unused code.',
];

async function main(scratch: string): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { since: { type: 'string', default: 'HEAD' }, list: { type: 'boolean' } },
  });
  const changed = positionals.length > 0 ? positionals.flatMap(filesAt) : changedSince(values.since);
  if (changed.length === 0)
    return console.log(
      `Nothing has changed since ${values.since}, so nothing was checked. Give paths or --since COMMIT.`,
    );

  const files = projectFiles().filter((path) => existsSync(path));
  const selection = select(changed, { files, read: (path) => readFileSync(path, 'utf8') });
  if (values.list) return console.log(describe(selection).join('\n'));

  const start = performance.now();
  const checks = checksFor(changed, selection, scratch);
  const outcomes = await runChecks(checks, availableParallelism(), (text) => process.stdout.write(text));
  console.log(`\n${summary(outcomes, (performance.now() - start) / 1000)}`);
  console.log(`\n${describe(selection).join('\n')}`);
  process.exitCode = outcomes.every(({ failed }) => failed === 0) ? 0 : 1;
}

const scratch = mkdtempSync(join(tmpdir(), 'quorate-'));
try {
  await main(scratch);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
