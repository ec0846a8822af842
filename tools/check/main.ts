// `npm test` and `npm run test:release`. docs/contributors/testing.md explains the arguments. The last line is `N passed, N failed`.
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { allChecks } from './checks';
import { chooseChecks } from './choose';
import { ratchetChecks } from './ratchet/ratchet';
import { recordingSuites } from './ratchet/recordings';
import { runChecks } from './runner';
import { summary } from './summary';

const FLAG = { type: 'boolean', default: false } as const;
const scratch = mkdtempSync(join(tmpdir(), 'quorate-'));
try {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { release: FLAG, rest: FLAG, list: FLAG, update: FLAG, accept: FLAG, cores: { type: 'string' } },
  });
  const cores = Number(values.cores ?? availableParallelism());
  if (!Number.isInteger(cores) || cores < 1) throw new Error('--cores takes a whole number from 1 on');
  const mode = values.accept ? 'accept' : values.update ? 'update' : 'compare';
  const ratchet = ratchetChecks(recordingSuites(scratch), mode);
  const run = values.rest ? 'rest' : values.release ? 'release' : 'everyday';
  const checks = chooseChecks(allChecks({ scratch, cores }, ratchet), run, positionals);
  if (values.list) console.log(checks.map(({ name }) => name).join('\n'));
  else {
    const start = performance.now();
    const outcomes = await runChecks(checks, cores, (text) => process.stdout.write(text));
    console.log(`\n${summary(outcomes, (performance.now() - start) / 1000)}`);
    process.exitCode = outcomes.every(({ failed }) => failed === 0) ? 0 : 1;
  }
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
