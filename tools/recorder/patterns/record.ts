/** Usage: record.ts [SEED [COUNT]] > FILE. Runs GNU grep, sed, awk and bash from the PATH on generated patterns. */
import { spawnSync } from 'node:child_process';
import { commandsFor, type RecordedPattern } from './commands';
import { generateCases, type PatternCase } from './generate';

const OCTET = '([0-9]|[1-9][0-9]|1[0-9]{2}|2[0-4][0-9]|25[0-5])';

/** Patterns as administrators write them, and backreferences, which aren't generated. */
const WRITTEN: readonly PatternCase[] = [
  { pattern: `(${OCTET}\\.){3}${OCTET}`, subjects: ['inet 192.168.90.200/24', '10.0.0.1 10.0.0.255'] },
  { pattern: 'node1|node10', subjects: ['node10', 'node1 node10 node100'] },
  { pattern: '(Start|Started|Stop|Stopped) ?(node[0-9]+)?', subjects: ['vip Started node2', 'web Stopped'] },
  { pattern: '([0-9]+)(m|ms|min|s)?', subjects: ['timeout=500ms', 'interval=2min 30s'] },
  { pattern: '(sd[a-z]|sd[a-z][0-9]+)(.*)', subjects: ['sdb1 xfs', 'sdb'] },
  { pattern: '\\<(eth|eth[0-9]|eth[0-9]\\.[0-9]+)\\>', subjects: ['dev eth1.100 up', 'veth1 eth2'] },
  { pattern: '((a)|b)*', subjects: ['ab', 'ba'] },
  { pattern: '(a|ab)\\1', subjects: ['abab', 'aab'] },
  { pattern: '(a)?b\\1', subjects: ['b', 'aba'] },
  { pattern: '([a-z]+) \\1(s|ses)?', subjects: ['the bus buses', 'a b'] },
];

function outputOf(command: string): string {
  const env = { ...process.env, LC_ALL: 'C.UTF-8' };
  const { stdout, stderr, error } = spawnSync('bash', ['-c', command], { encoding: 'utf8', env, timeout: 5000 });
  if (error || stderr) throw new Error(`${command}: ${error ?? stderr}`);
  return stdout;
}

const [seed = 1, count = 400] = process.argv.slice(2).map(Number);

for (const each of [...WRITTEN, ...(await generateCases(seed, count))]) {
  const outputs = Object.entries(commandsFor(each)).map(([name, command]) => [name, outputOf(command)]);
  const recorded: RecordedPattern = { ...each, outputs: Object.fromEntries(outputs) };
  console.log(JSON.stringify(recorded));
}
