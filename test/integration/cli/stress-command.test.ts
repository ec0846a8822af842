import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { main } from '../../../src/cli/main';

const root = mkdtempSync(join(tmpdir(), 'quorate-stress-'));
afterAll(() => rmSync(root, { recursive: true }));

const stress = (transcript: string, ...args: string[]) =>
  quorate(transcript, 'stress', '--jobs', '1', '--world', 'ready', ...args);

async function quorate(
  transcript: string,
  ...args: string[]
): Promise<[status: number, stdout: string, stderr: string]> {
  const file = join(root, 'transcript');
  writeFileSync(file, transcript);
  const spies = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true));
  try {
    const status = await main([...args, file]);
    const [stdout = '', stderr = ''] = spies.map(({ mock }) => mock.calls.map(([text]) => text).join(''));
    return [status, stdout, stderr];
  } finally {
    vi.restoreAllMocks();
  }
}

const ONE_NODE = `node1# pcs host auth -u hacluster -p centos node1.example.com
node1# pcs cluster setup solo node1.example.com --enable --start --wait=90
node1# pcs property set stonith-enabled=false
`;

test('exits with 0 without findings, says what was tried, and reports a command that failed', async () => {
  const [status, stdout, stderr] = await stress('node1# false\n', '--world', 'after-practice-qdevice');
  expect([status, stderr]).toEqual([0, 'quorate: exit status 1: node1# false\n']);
  expect(stdout).toMatch(/\nScenarios:\nok {4}No fault\nok {4}node1 loses power .*\nLimits of this test:\n/s);
  expect(stdout).toMatch(/^No weakness in these (\d+) scenarios and \d+ rules\.\n.*\n\1 scenarios, 0 findings\n$/s);
});

test('without findings, the answer comes first and a single point of failure is told once', async () => {
  const [, stdout] = await stress('node1# pcs cluster enable --all\n', '--world', 'after-practice-pair');
  expect(stdout).toMatch(/^No weakness .*\n\nSingle points of failure:\n- /);
  const point = stdout.split('\n')[3]?.slice(2) ?? '';
  for (const text of ['No weakness', point]) expect(stdout.split(text)).toHaveLength(2);
});

test('one cause is one finding, which comes first with its cure and fits in 30 lines', async () => {
  const [status, stdout] = await stress('', '--world', 'after-practice-pair');
  expect(status).toBe(1);
  expect(stdout).toMatch(/^Findings:\n- .*start at boot on node1, node2\.\n +Cure: node\d# pcs cluster enable --all\n/);
  expect(stdout).toMatch(/, 1 finding\n$/);
  expect(stdout.split('\n').length).toBeLessThanOrEqual(30);
});

test('--full prints failures first, each with its reason', async () => {
  const [, stdout] = await stress(`${ONE_NODE}node1# pcs resource create app ocf:pacemaker:Dummy\n`, '--full');
  const rows = stdout.split('\n').filter((line) => /^(FAIL|ok {2}) {2}/.test(line));
  expect(rows[0]).toBe("FAIL  node1 loses power (app stays down): app doesn't come back.");
  expect(rows.findLastIndex((row) => row.startsWith('FAIL'))).toBe(rows.findIndex((row) => row.startsWith('ok')) - 1);
});

test('exits with 1 with findings, and prints a JSON line for each scenario', async () => {
  const [status, stdout] = await stress(`${ONE_NODE}node1# pcs resource create app ocf:pacemaker:Dummy\n`, '--json');
  const results = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(status).toBe(1);
  expect(results.find(({ id }) => id === 'kill:app')).toMatchObject({ verdict: 'passed' });
  expect(results.find(({ id }) => id === 'power-off:node1')).toMatchObject({
    findings: [{ kind: 'not-recovered', service: 'app' }],
  });
});

test('a cause that is a broken rule has the keys look and fix, as in 0.8.1', async () => {
  const banned = 'node1# pcs resource create app ocf:pacemaker:Dummy; pcs resource ban app node1.example.com\n';
  const [, stdout] = await stress(ONE_NODE + banned, '--json');
  const causes = stdout
    .trim()
    .split('\n')
    .flatMap((line) => JSON.parse(line).findings)
    .flatMap((finding) => finding.causes);
  expect(causes.find(({ kind }) => kind === 'leftover-ban')).toMatchObject({
    look: { machine: 'node1', text: 'pcs constraint --full' },
    fix: { machine: 'node1', text: expect.stringMatching(/^pcs (resource clear|constraint)/) },
  });
});

test.each([
  ['', [], 'no cluster is running'],
  ['node9# true\n', [], 'there is no machine node9'],
  ['{"fault":{"kind":"power","machine":"node9","action":"off"}}\n', [], 'line 1: there is no machine node9'],
  ['', ['--world', 'nowhere'], 'no start world "nowhere"'],
  ['', ['--jobs', '0'], '--jobs takes a whole number'],
])('exits with 2 for %j %j', async (transcript, args, message) => {
  expect(await stress(transcript, ...args)).toEqual([2, '', expect.stringContaining(message)]);
});

test('--search prints a transcript with which "run" does the same harm', async () => {
  const world = ['--world', 'after-practice-unfenced'];
  const [status, stdout] = await stress('', ...world, '--search', '--budget', '8');
  expect(status).toBe(1);
  expect(stdout).toMatch(/\nSearch:\n- vip is active on several nodes.*\n8 schedules, 1 finding\n$/s);
  const [, played] = await quorate(stdout.match(/^ +\{.*\n/gm)?.join('') ?? '', 'run', ...world);
  expect(played).toContain('"danger":"active-twice","what":"vip"');
});

test.each(['--budget 5', '--search --budget 0', '--search --budget many'])('refuses %s', async (args) => {
  expect(await stress('', ...args.split(' '))).toEqual([2, '', expect.stringContaining('--budget')]);
});
