import { beforeAll, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

let world: World;

beforeAll(async () => {
  const simulation = new Simulation(await startWorld('bare', 1));
  await simulation.command('node1', 'dnf install -y bc jq');
  world = simulation.closed();
}, 60_000);

const run = (command: string) => Simulation.ofFork(world).command('node1', command);

test.each([
  `awk 'BEGIN { s = sprintf("%999999s", "x"); while (1) a[i++] = s i }'`,
  `awk 'BEGIN { NF = 1e9 }'`,
  `awk 'BEGIN { printf "%999999999d", 1 }'`,
  `for i in {1..9}; do awk 'BEGIN { s = sprintf("%50000000s", "x"); system("sleep 9") }' & done; wait`,
  `python3 -c '[0] * 10**9'`,
  `python3 -c '9**9**9'`,
  `python3 -c '["x" * 999999 for i in range(10**9)]'`,
  `python3 -c $'a = "x"\\nwhile 1: a += a'`,
  `python3 -c $'def f():\\n a = []\\n while 1: a.append([0] * 99999)\\nf()'`,
  `jq -n '[1] | until(false; . + .)'`,
  `jq -n '.[500000000] = 1'`,
  `jq -n 'reduce range(40) as $i (1; [., .])'`,
  `bc <<< '9^9^9'`,
  `bc <<< 'scale = 999999999; 1 / 3'`,
  `bc <<< $'define f(n) { return f(n) }\\nf(1)'`,
  `echo | sed -e ':a; a more' -e ba`,
  'printf %999999999s x',
  'echo {1..999999999}',
  'shuf -i 1-999999999',
  'head -c 1000000 /dev/zero | gzip > a; for i in {1..99}; do cat a; done | zcat',
])('%s runs out of memory', { timeout: 60_000 }, async (command) => {
  expect((await run(command)).stderr).toMatch(/memory exhausted|MemoryError/);
});

test.each([
  [`awk 'function f(n) { return f(n) } BEGIN { f(1) }'`, 'too many calls'],
  [`jq -n 'def f: [f]; f'`, 'Killed'],
  ['touch file{1..150000}', '/usr/bin/touch: Argument list too long'],
  ['seq 9999 | gzip | head -c 999 | zcat', 'unexpected end of file'],
])('%s says why it ends', { timeout: 60_000 }, async (command, why) => {
  expect((await run(command)).stderr).toContain(why);
});

test.each([
  [`seq 200000 | awk '{ a[$1] = $0; s = s $0 } END { print length(a) }'`, 200_000],
  [`awk 'BEGIN { s = sprintf("%999999s", "x"); while (i < 999) { a[++i] = s i; delete a }; print i }'`, 999],
  [`awk 'function f(n) { return n ? f(n - 1) + 1 : 0 } BEGIN { print f(9999) }'`, 9999],
  [`awk 'function f() { next } NR == 1 { f() } 1' <<< $'1\\n2'`, 2],
  [`python3 -c $'for i in range(999): a = "x" * 999999\\na = [0] * 200000; a += a; print(len(a))'`, 400_000],
  ['a=({1..150000}); echo $((a[-1]))', 150_000],
  ['seq 300000 | xargs echo | wc -w', 300_000],
  ['shuf -i 1-999999999 -n 3 | wc -l', 3],
  ['(seq 2 | gzip; seq 3 | gzip) | zcat | wc -l', 5],
])('%s has room enough', { timeout: 60_000 }, async (command, result) => {
  expect(await run(command)).toMatchObject({ stdout: `${result}\n`, stderr: '' });
});
