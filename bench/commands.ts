/*
 * `node tools/run.mjs bench/commands.ts --baseline CHECKOUT [--only WORD,…]`: the wait for each of the command's features, on a
 * small and a large input, beside the last release. The inputs are that release's, so both can read them.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { AS_QUICK, compared } from './last-release';
import { report } from './report';

/** `IN/` stands for the last release's checkout, and `OUT` for a path that is free. */
const COMMANDS: Readonly<Record<string, string>> = {
  'lab list': 'lab list',
  'run, a pair': 'run --world after-practice-pair IN/labs/first-cluster/solution.sh',
  'run, a web cluster': 'run --world after-nfs IN/labs/apache/solution.sh',
  'stress, a pair': 'stress --world after-practice-pair --jobs 1',
  'stress, a web cluster': 'stress --world after-apache --jobs 1',
  'incident, one log': 'incident IN/test/recordings/cluster/files/04-fencing.fence-fails.node1.pacemaker.log',
  'incident, a folder of logs': 'incident IN/test/recordings/cluster/files',
  'lab explain, a first lab': 'lab explain first-cluster IN/labs/first-cluster/wrong/fencing-asked-for.sh',
  'lab explain, a web cluster': 'lab explain apache IN/labs/apache/wrong/fstab.sh',
  'lab changes, a first lab': 'lab changes first-cluster IN/labs/first-cluster/solution.sh',
  'lab changes, WordPress': 'lab changes wordpress IN/labs/wordpress/solution.sh',
  'lab import, one command': 'lab import IN/test/cases/exercises/one-command.txt --output OUT',
  'lab import, a quorum device': 'lab import IN/test/cases/exercises/witness.txt --output OUT',
  'lab check, a first lab': 'lab check first-cluster',
  'lab pack': 'lab pack IN/labs/apache --output OUT.zip',
  'drill new': 'drill new OUT --seed 7',
  'task new, an exam': 'task new OUT --seed 7 --exam',
  'grade, a small lab': 'grade IN/test/released/1.3.0/outlets.zip IN/test/released/1.3.0/outlets.result.json --jobs 1',
};

const BAD_INPUT = 2;
/** Node's own start decides below this. */
const SHORTEST_MS = 500;

const { values } = parseArgs({ options: { baseline: { type: 'string' }, only: { type: 'string' } } });
if (values.baseline === undefined) throw new Error('Give --baseline.');
const baseline = resolve(values.baseline);

function runMs(checkout: string, command: string): number {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-command-'));
  const args = command.split(' ').map((word) => word.replace(/^IN\b/, baseline).replace(/^OUT\b/, join(folder, 'out')));

  try {
    const start = performance.now();
    const { status, stderr } = spawnSync(process.execPath, ['bin/quorate.mjs', ...args], {
      cwd: checkout,
      encoding: 'utf8',
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    if (status === null || status >= BAD_INPUT) throw new Error(`quorate ${command} failed in ${checkout}: ${stderr}`);
    return performance.now() - start;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The first run makes the start worlds, which an installed package brings along. */
const waitMs = (checkout: string, command: string) => Math.min(runMs(checkout, command), runMs(checkout, command));

const words = values.only?.split(',') ?? [''];
for (const [name, command] of Object.entries(COMMANDS))
  if (words.some((word) => name.includes(word)))
    report(compared(name, waitMs('.', command), waitMs(baseline, command), AS_QUICK, SHORTEST_MS));
