// `npm test` and `npm run test:release`. docs/contributors/testing.md explains the arguments. The last line is `N passed, N failed`.
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { allChecks } from './checks';
import { chooseChecks } from './choose';
import { coverageNotes } from './ratchet/coverage';
import { ratchetChecks } from './ratchet/ratchet';
import { recordingSuites } from './ratchet/recordings';
import { runnerSuites } from './ratchet/runners';
import { runChecks } from './runner';
import { summary } from './summary';

const FLAG = { type: 'boolean', default: false } as const;
const shared = fileURLToPath(new URL('../../../shared', import.meta.url));
const scratch = mkdtempSync(join(tmpdir(), 'quorate-'));
try {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { release: FLAG, rest: FLAG, list: FLAG, update: FLAG, accept: FLAG, cores: { type: 'string' } },
  });
  const cores = Number(values.cores ?? availableParallelism());
  if (!Number.isInteger(cores) || cores < 1) throw new Error('--cores takes a whole number from 1 on');
  const suites = [...recordingSuites(shared, scratch), ...runnerSuites(shared)];
  const ratchet = ratchetChecks(suites, shared, values.accept ? 'accept' : values.update ? 'update' : 'compare');
  const run = values.rest ? 'rest' : values.release ? 'release' : 'everyday';
  const checks = chooseChecks(allChecks({ shared, scratch, cores }, ratchet), run, positionals);
  if (values.list) console.log(checks.map(({ name }) => name).join('\n'));
  else {
    const start = performance.now();
    const outcomes = await runChecks(checks, cores, (text) => process.stdout.write(text));
    const notes = positionals.length === 0 || positionals.includes('ratchet') ? coverageNotes(shared, suites) : [];
    console.log(`\n${summary(outcomes, (performance.now() - start) / 1000, notes)}`);
    process.exitCode = outcomes.every(({ failed }) => failed === 0) ? 0 : 1;
  }
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
