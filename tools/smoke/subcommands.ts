import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../build/graph';
import { installedNodes } from './node-versions';
import { verify } from './steps';

/** SQLite is loaded differently in a checkout and in the package. */
const SQL = "node1# dnf -y install mariadb-server; systemctl start mariadb; mysql -Ne 'select 6 * 7'\r\n";
const RESULT = join(ROOT, 'test/released/0.1.0/first-full.result.json');
const REPORT = join(ROOT, 'test/integration/incidents/pacemaker-3/power-loss-and-partition.tar.bz2');

const CALLS: readonly (readonly [args: string[], status: number, output: RegExp])[] = [
  [['run', '--world', 'ready', 'sql.txt'], 0, /\\n42\\n"/],
  [['stress', '--world', 'after-practice-unfenced', '--jobs', '2'], 1, /stonith-enabled/],
  [['grade', 'first-cluster', RESULT], 0, /\b([1-9]\d*) ?\/ ?\1\b/],
  [['incident', REPORT], 0, /was fenced/],
];

/** Uses the command of the checkout or package in `root` with each Node in turn, so that each meets the caches of the others. */
export function trySubcommands(root: string, cwd: string): void {
  writeFileSync(join(cwd, 'sql.txt'), SQL);
  for (const [version, node] of installedNodes())
    for (const [args, status, output] of CALLS) {
      const call = spawnSync(node, [join(root, 'bin/quorate.mjs'), ...args], { cwd, encoding: 'utf8' });
      const works = call.status === status && output.test(call.stdout);
      if (!works) console.error(`${call.stdout}${call.stderr}ended with ${call.signal ?? call.status}`);
      verify(`quorate ${args[0]} works with Node ${version}`, works);
    }
}
