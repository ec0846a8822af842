// The four test runs. docs/contributors/testing.md explains the arguments. The last line is `N passed, N failed`.
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Check, Run } from './check';
import { allChecks } from './checks';
import { chooseChecks, withNeeded } from './choose';
import { recordedDurations, saveDurations } from './durations';
import { digestOfSources } from './fingerprint';
import { ratchetChecks } from './ratchet/ratchet';
import { recordingSuites } from './ratchet/recordings';
import { currentCommit, KeptResults } from './results';
import { runChecks } from './runner';
import { inStartOrder, sampleOf, shardOf } from './schedule';
import { summary } from './summary';
import { verdictOf } from './verdict';

const FLAG = { type: 'boolean', default: false } as const;
const TEXT = { type: 'string' } as const;
const OPTIONS = {
  ci: FLAG,
  release: FLAG,
  sweep: FLAG,
  resume: FLAG,
  failed: FLAG,
  list: FLAG,
  status: FLAG,
  update: FLAG,
  accept: FLAG,
  'allow-skipped': FLAG,
  'save-durations': FLAG,
  cores: TEXT,
  shard: TEXT,
  seed: TEXT,
} as const;

/** How long one core works on the gate's sample of the sweep. */
const SAMPLE_SECONDS = 300;

async function main(scratch: string): Promise<number> {
  const { values, positionals: words } = parseArgs({ allowPositionals: true, options: OPTIONS });
  const cores = Number(values.cores ?? availableParallelism());
  if (!Number.isInteger(cores) || cores < 1) throw new Error('--cores takes a whole number from 1 on');

  const mode = values.accept ? 'accept' : values.update ? 'update' : 'compare';
  const all = allChecks({ scratch, cores }, ratchetChecks(recordingSuites(scratch), mode));
  const results = new KeptResults('.');
  const secondsOf = recordedDurations();

  if (values['save-durations']) {
    saveDurations(all, results.ofWhole(all));
    return 0;
  }

  const run: Run = (['sweep', 'release', 'ci'] as const).find((name) => values[name]) ?? 'quick';
  const chosen = chooseChecks(all, run, words);
  const remarks: string[] = [];

  if (run === 'release' && words.length === 0 && values.failed) {
    // A fix changes the seed, so the failure may be of another sample.
    chosen.push(...chooseChecks(all, 'sweep'));
  } else if (run === 'release' && words.length === 0) {
    const seed = values.seed ?? digestOfSources('.').slice(0, 8);
    const sample = sampleOf(chooseChecks(all, 'sweep'), seed, SAMPLE_SECONDS, secondsOf);
    chosen.push(...sample);
    remarks.push(`sample of npm run test:sweep, with --seed ${seed}: ${namesOf(sample).join(', ')}`);
  }
  if (run === 'quick' && words.length === 0) {
    const later = chooseChecks(all, 'ci').filter((check) => !chosen.includes(check));
    remarks.push(`left to npm run test:ci: ${namesOf(later).join(', ')}`);
  }

  const isForRelease = run === 'release' || run === 'sweep';
  const allowsSkipped = values['allow-skipped'] || !isForRelease;
  const share = values.shard ? shardOf(chosen, values.shard, secondsOf) : chosen;
  // Another sample gives other shares, so a check that failed may no longer be in this one.
  const wanted = values.failed ? results.failed([...new Set([...share, ...chosen])]) : share;
  const due = values.status ? [] : withNeeded(all, values.resume ? results.open(wanted, allowsSkipped) : wanted);

  if (values.list) {
    console.log(namesOf(due).join('\n'));
    return 0;
  }

  const commit = currentCommit();
  const start = performance.now();
  const checks = inStartOrder(due, secondsOf);
  const write = (text: string) => process.stdout.write(text);
  const ran = await runChecks(checks, cores, write, (check, outcome) => results.keep(check, outcome, commit));

  // A developer may go on editing during an everyday run, and --update writes baselines itself.
  const mustBeCurrent = values.resume || values.status || (isForRelease && mode === 'compare');
  const reported = [...new Set([...wanted, ...due])];
  const status = mustBeCurrent ? results.statusOf(reported) : { current: ran, stale: [], notRun: [] };
  const { lines, exitStatus } = verdictOf(status, allowsSkipped);

  console.log(`\n${summary(status.current, (performance.now() - start) / 1000, [...remarks, ...lines])}`);
  return exitStatus;
}

const namesOf = (checks: readonly Check[]) => checks.map(({ name }) => name);

const scratch = mkdtempSync(join(tmpdir(), 'quorate-'));
try {
  process.exitCode = await main(scratch);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
