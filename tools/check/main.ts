// `npm test [-- WORD…]` runs every check, or those whose name contains a word. The last line is `N passed, N failed`.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { allChecks } from './checks';
import { runChecks } from './runner';
import { summary } from './summary';

const reports = mkdtempSync(join(tmpdir(), 'quorate-'));
const words = process.argv.slice(2);
const checks = allChecks(reports);
const chosen = checks.filter(({ name }) => words.length === 0 || words.some((word) => name.includes(word)));
if (chosen.length === 0) console.error(`No such check. There are: ${checks.map(({ name }) => name).join(', ')}`);
const start = performance.now();
const outcomes = await runChecks(chosen);
rmSync(reports, { recursive: true, force: true });
console.log(`\n${summary(outcomes, (performance.now() - start) / 1000)}`);
process.exitCode = chosen.length > 0 && outcomes.every(({ failed }) => failed === 0) ? 0 : 1;
