import { describe, expect, test } from 'vitest';
import { applyPatches, patchesBetween } from '../../../src/kernel/patches';
import { worldFrom } from '../../../src/library/start';
import { sourceOf } from '../../../src/library/start/source';
import { TerminalSession } from '../../../src/shell/terminal';
import { WORK_MAX } from '../../../src/shell/work-budget';
import { Simulation } from '../../../src/simulation/simulation';

const RUN = 'a'.repeat(60);
const TEXT = `${RUN}_`;
/** Backtracking never gets past the first alternative, and the second shows that the search went on. */
const NESTED = '(a+)+$|a+_';
const BASIC = String.raw`\(a*\)*b\|a*_`;
const GLOB = `${'*a'.repeat(20)}*b`;

const prepared = new Simulation(await worldFrom(sourceOf({ world: 'after-practice-trio' }), {}));
await prepared.command('node1', `dnf -qy install bc jq; echo ${TEXT} | tee f ${TEXT}; pcs status > st.txt`);
const fork = () => Simulation.ofFork(prepared.world);

async function terminal({ processes, runtime } = fork()) {
  let shown = '';
  const output = (data: string) => {
    shown += data;
  };
  const session = new TerminalSession(processes, { machine: 'node1', columns: 120, rows: 24, output });
  await runtime.run(runtime.world.now + 500);

  return async (keys: string, ms = 100) => {
    shown = '';
    session.input(keys);
    await runtime.run(runtime.world.now + ms);
    return shown;
  };
}

describe('a pattern with nested repeats ends', () => {
  test.each([
    [String.raw`grep -cE '^(\S+\s*)+Stopped' st.txt`, /^0$/],
    ["grep -cE '(.*)*error' st.txt", /^0$/],
    [String.raw`journalctl | grep -cE '(\w+ ?)+ failed'`, /^\d+$/],
    ["logger 'an error: x'; journalctl | sed -nE 's/^([^ ]+ *)+error: //p'", /^x$/m],
    ["logger 'it: error'; journalctl | awk '/([a-z]+[- ]?)+: error/'", /it: error/],
    ['[[ prod-database-cluster-node01.seoul.example.com_ =~ ^([a-z0-9]+[.-]?)+$ ]]; echo $?', /^1$/],
    [`grep -wP '${NESTED}' f`, TEXT],
    [`awk -F '${NESTED}' '{ print NF }' f`, /^2$/],
    [`expr ${TEXT} : '${'a*'.repeat(20)}b'`, /^0$/],
    [`nl -b 'p${BASIC}' f`, `1\t${TEXT}`],
    [`diff -I '${BASIC}' f /dev/null; echo $?`, /^0$/],
    [`find . -regextype posix-extended -regex './(${NESTED})'`, TEXT],
    [`find . -name '${GLOB}' | wc -l`, /^0$/],
    [`echo ${GLOB}`, GLOB],
    [`case ${TEXT} in ${GLOB}) echo yes;; *) echo no;; esac`, 'no'],
    [`[[ ${TEXT} == +(+(a)) ]]; echo $?`, /^1$/],
    [`x=${TEXT}; echo \${x//${GLOB}/} \${x##${GLOB}}`, `${TEXT} ${TEXT}`],
    [`x=1.2.${RUN.repeat(5)}.3.4; echo \${x#*.} \${x##*.} \${x%.*} \${x%%.*} | tr -d a`, /^2..3.4 4 1.2..3 1$/],
    [`python3 -c 'import re; print(re.sub("${NESTED}", "x", "${TEXT}"))'`, /^x$/],
    [`jq -R 'test("${NESTED}")' f`, 'true'],
    [`logger ${TEXT}; journalctl -g '${NESTED}'`, TEXT],
    [`pgrep -cf '${NESTED}'; : ${TEXT}`, /^[1-9]$/],
    [`crm_attribute -N node1 -n ${TEXT} -v 1; crm_attribute -N node1 -P '${NESTED}' -G`, 'value=1'],
    [
      `pcs constraint location 'regexp%${NESTED}' prefers node3; pcs resource create ${TEXT} ocf:heartbeat:Dummy --wait 2>&1`,
      'node3',
    ],
    [
      `echo 'RedirectMatch ${NESTED} http://b/' > /etc/httpd/conf.d/a.conf; pkill httpd; sleep 3; httpd; sleep 3; curl -sI localhost/${TEXT}`,
      '302',
    ],
  ])('%s', async (command, expected) => {
    const { stdout, stderr } = await fork().command('node1', command);
    expect(stdout.trim(), stderr).toMatch(expected);
  });

  test('with a backreference, in an error', async () => {
    const { status, stderr } = await fork().command('node1', String.raw`grep -E '(a+)+\1$' f`);
    expect([status, stderr]).toEqual([2, "grep: regular expression exceeded the simulator's backtracking limit\n"]);
  });

  test('and vi keeps its text', async () => {
    const type = await terminal();
    await type('vi f\r');
    await type('okept\x1b');

    expect(await type('/\\(a*\\)*\\1b\r')).toContain('backtracking limit');
    await type(':wq\r');
    expect(await type('cat f\r')).toContain('kept');
  });
});

const LOOPS = [
  'while true; do :; done',
  'while true; do /bin/true; done',
  'awk "BEGIN { while (1) n++ }"',
  'sed ":a; ba" f',
  'python3 -c "while True: pass"',
  'bc <<< "while (1) n += 1"',
  'bc -l <<< "scale = 100000; a(1)"',
  'jq -n "range(1e12)" > /dev/null',
  'yes | grep n',
  'cat /dev/zero > /dev/null',
];

test.each(LOOPS)('Ctrl-C stops %s', async (loop) => {
  const type = await terminal();
  await type(`${loop}\r`, 4);
  await type('\x03', 5);
  expect(await type('echo status $?\r', 2)).toContain('status 130');
});

test.each([
  '/bin/true',
  'pcs status | cat; sleep 1',
  'x=$(date)',
  'ssh -o StrictHostKeyChecking=no node2 sleep 1',
  '(sleep 1)',
])('Ctrl-C between any two turns stops a loop of %s', async (body) => {
  const simulation = fork();
  const { runtime } = simulation;
  const type = await terminal(simulation);

  for (let turns = 0; turns < 20; turns++) {
    await type(`while true; do ${body}; done\r`, 3);
    const end = runtime.steps + turns;
    await runtime.run(Infinity, () => runtime.steps >= end);
    await type('\x03');
    expect(await type('echo $((6 * 7))\r'), `after ${turns} turns`).toContain('42');
  }
});

test('Ctrl-C abandons the rest of a line', async () => {
  const type = await terminal();

  await type('sleep 5; echo after\r');
  expect(await type('\x03')).not.toContain('after');
});

test('Ctrl-C stops a recursive macro of vi', async () => {
  const type = await terminal();
  await type('vi f\r');
  await type('qa0@aq');
  await type('@a', 1);
  await type('\x03', 2);
  await type(':q\r', 5);
  expect(await type('cat f\r', 5)).toContain(TEXT);
});

describe('without a page', () => {
  /** Most of the budget is spent beforehand. bench/hangs.ts uses up the whole. */
  function runNearLimit(command: string, workLeft = 30_000) {
    const simulation = fork().headless();
    const result = simulation.command('node1', command);
    [...simulation.processes.processes].at(-1)?.budget?.spend(WORK_MAX - workLeft, simulation.world.now);
    return result;
  }

  test.each([...LOOPS, 'yes > /dev/null & sleep 600', 'f() { f | f & }; f; sleep 600'])(
    '%s is stopped',
    async (loop) => {
      const { status, stderr } = await runNearLimit(loop);
      expect(stderr).toContain(`quorate: stopped "${loop}" on node1: it reached the simulator's work limit.`);
      expect(status).toBe(124);
    },
  );

  test('a hundredth of the budget is enough to make and remove 150 files, one process each', async () => {
    const loop = 'for i in {1..150}; do touch f$i; rm f$i; done';
    expect((await runNearLimit(loop, WORK_MAX / 100)).status).toBe(0);
  });

  test('a loop stops at the same point, whatever runs beside it', async () => {
    const loop = 'while true; do echo $((n++)); done';
    const alone = await runNearLimit(loop);
    expect(await Promise.all([runNearLimit(loop), runNearLimit(loop)])).toEqual([alone, alone]);
  });
});

test('a large directory can be copied, moved, saved and emptied', async () => {
  const simulation = fork();
  await simulation.command('node1', 'mkdir d; touch d/{1..600}x; echo a > d/7x; cp -r d e; mv d e/entries; rm e/1*');

  const reloaded = new Simulation(structuredClone(simulation.closed()));
  const { stdout } = await reloaded.command('node1', 'find e -type f | wc -l; cat e/entries/7x; rm -r e/*; ls e');
  expect(stdout).toBe('1089\na\n');
});

test('a fork that changes a large directory leaves the earlier world whole, and patches lead from one to the other', async () => {
  const first = fork();
  await first.command('node1', 'mkdir d; touch d/{1..600}x; echo old > d/7x');
  const before = first.closed();

  const second = Simulation.ofFork(before);
  await second.command('node1', 'rm d/[12]*; echo new >> d/7x; mv d/8x d/1x; chmod -R 700 d');
  const patches = JSON.parse(JSON.stringify(patchesBetween(before, second.closed())));

  for (const [world, expected] of [
    [before, '600\nold\n'],
    [JSON.parse(second.save()), '378\nold\nnew\n'],
    [applyPatches(before, patches), '378\nold\nnew\n'],
  ])
    expect((await new Simulation(world).command('node1', 'ls d | wc -l; cat d/7x')).stdout).toBe(expected);
});
