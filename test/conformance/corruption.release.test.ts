/** Every area must be able to fail: each test replays a few cases, corrupts an input, and expects a lower score. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { areaRunner } from '../../src/conformance/areas';
import type { CourseCommand } from '../../src/conformance/course-expectations';
import type { ConformanceOptions } from '../../src/conformance/recording';
import { externalPath, whyMissing } from '../../tools/external-data';

const scratch = mkdtempSync(join(tmpdir(), 'quorate-conformance-'));
afterAll(() => rmSync(scratch, { recursive: true }));

type Files = Record<string, string | Buffer>;

/** Replays an area on a folder with these files and copies of these paths. */
async function score(
  area: string,
  files: Files,
  options: ConformanceOptions = {},
  copies: Record<string, string> = {},
) {
  const data = mkdtempSync(join(scratch, `${area}-`));
  for (const [path, source] of Object.entries(copies)) cpSync(source, join(data, path), { recursive: true });
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(data, path)), { recursive: true });
    writeFileSync(join(data, path), content);
  }
  const run = await areaRunner(area)?.();
  if (!run) throw new Error(`no area ${area}`);
  const { passed, total } = await run(data, options);
  return { passed, total };
}

const jsonLines = (...lines: object[]) => lines.map((line) => `${JSON.stringify(line)}\n`).join('');
const readText = (path: string) => readFileSync(path, 'utf8');

describe('on data of this test', () => {
  const step = { id: 'a', t: 0, node: 'node1', stdout: 'one\n', stderr: '', rc: 0 };
  /** The recorded command, then one each with another stdout, stderr and exit status. */
  const steps = ['echo one', 'echo two', 'echo one; echo two >&2', 'echo one; false'].map((cmd) => ({ ...step, cmd }));

  it.each(['shell', 'host', 'agents'])('%s compares stdout, stderr and exit status', async (area) => {
    const files = { 'setup.sh': 'cd /tmp\n', 'snippets.jsonl': jsonLines(...steps) };
    expect(await score(area, files)).toEqual({ passed: 1, total: 4 });
  });

  it.skipIf(spawnSync('crm_simulate', ['--version']).error)('rehearsal compares where resources run', async () => {
    const cib = readFileSync(new URL('../integration/incidents/rehearsal/shop.xml', import.meta.url), 'utf8');
    const scoreOf = (text: string) => score('rehearsal', { 'scheduler/xml/shop.xml.gz': gzipSync(text) });
    expect(await scoreOf(cib)).toEqual({ passed: 2, total: 2 });
    // crm_simulate takes fencing for granted, while the copy finds no device for the node.
    expect(await scoreOf(cib.replace('value="db-b.shop.example"', 'value="db-c"'))).toEqual({ passed: 1, total: 2 });
  });

  it("operations-current replays with today's tools, and cluster with the course's", async () => {
    const files = {
      'scenarios/new.scn': '!up node1\nnode1$ pcs --version\n',
      'new.jsonl.gz': gzipSync(jsonLines({ ...step, cmd: 'pcs --version', stdout: '0.12.0.2\n' })),
    };
    expect(await score('operations-current', files)).toEqual({ passed: 1, total: 1 });
    expect(await score('cluster', files)).toEqual({ passed: 0, total: 1 });
  });

  it('a set-up beside a recording is used, and without aids only its start is', async () => {
    const files = {
      'new.jsonl': jsonLines({ ...step, cmd: 'cat /a' }, { ...step, cmd: 'cat /b' }),
      'new.setup.yaml': 'start: [{on: node1, run: echo one > /a}]\nbefore: {2: [{on: node1, run: echo one > /b}]}\n',
    };
    expect(await score('host', files)).toEqual({ passed: 2, total: 2 });
    expect(await score('host', files, { aids: false })).toEqual({ passed: 1, total: 2 });
  });

  it.each<[expect: CourseCommand['expect'], message: string, run: string, corrupted: string]>([
    ['output-only', 'one', 'echo one', 'echo one; false'],
    ['output-only', 'one', 'echo one', 'echo two'],
    ['ok', '', 'true', 'echo unexpected'],
    ['error', '(ends in) No such file or directory', 'ls /nosuch', 'no-such-command'],
    ['interactive', '(waits)', 'cat', 'true'],
  ])('course: an %s case that expects "%s" passes with `%s`, not with `%s`', async (kind, message, run, corrupted) => {
    const entry = { id: 'x', chapter: { slug: 'net' }, run_on: ['node1'], expect: kind, message };
    const withCommand = (line: string) => ({ 'commands.yaml': stringify({ commands: [{ ...entry, run: line }] }) });
    expect((await score('course', withCommand(run))).passed).toBe(1);
    expect((await score('course', withCommand(corrupted))).passed).toBe(0);
  });
});

describe('on slices of the recordings', () => {
  it.skipIf(whyMissing('course'))(
    'course (external data): no case passes when its command does not exist',
    async () => {
      const { commands } = parse(readText(externalPath('course/commands.yaml'))) as { commands: CourseCommand[] };
      const replaced = commands.map(({ id, expect, message, run_on }) => {
        const machine = run_on[0] === 'workstation' ? 'workstation' : 'node1';
        return { id, expect, message, chapter: { slug: 'net' }, run_on: [machine], run: 'no-such-command' };
      });
      const files = { 'commands.yaml': stringify({ commands: replaced }) };
      expect(await score('course', files, { aids: false })).toEqual({ passed: 0, total: commands.length });
    },
  );

  for (const area of ['pcs', 'pcs-course', 'cli']) {
    const isExternal = area !== 'pcs-course';
    const title = `${area}${isExternal ? ' (external data)' : ''}: a call with an unknown option fails`;
    it.skipIf(isExternal && whyMissing('conformance'))(title, async () => {
      const data = isExternal ? externalPath('conformance') : 'test/recordings';
      const paths = [`${area}/blobs.json.gz`, ...(isExternal ? ['agents', 'pcs/mock-agents'] : [])];
      const copies = Object.fromEntries(paths.map((path) => [path, join(data, path)]));
      const lines = readText(join(data, area, 'records.jsonl'))
        .split('\n')
        .slice(100, 103);
      const records = lines.map((line) => JSON.parse(line) as { argv: string[] });
      const corrupted = records.map((record) => ({ ...record, argv: record.argv.toSpliced(1, 0, '--no-such-option') }));
      const scoreOf = (slice: object[]) => score(area, { [`${area}/records.jsonl`]: jsonLines(...slice) }, {}, copies);
      expect(await scoreOf(records)).toEqual({ passed: 3, total: 3 });
      expect(await scoreOf(corrupted)).toEqual({ passed: 0, total: 3 });
    });
  }

  it.skipIf(whyMissing('conformance'))(
    'scheduler (external data): a CIB in maintenance mode gives another transition',
    async () => {
      const paths = ['xml', 'scores', 'exp', 'summary'].map((part) => `${part}/simple2.${part}.gz`);
      const copies = Object.fromEntries(paths.map((path) => [path, externalPath(`conformance/scheduler/${path}`)]));
      const cib = gunzipSync(readFileSync(externalPath('conformance/scheduler/xml/simple2.xml.gz'))).toString();
      const option = '<nvpair id="corrupted" name="maintenance-mode" value="true"/>';
      const files = { 'xml/simple2.xml.gz': gzipSync(cib.replace('</cluster_property_set>', `${option}$&`)) };
      expect(await score('scheduler', {}, {}, copies)).toEqual({ passed: 1, total: 1 });
      expect(await score('scheduler', files, {}, copies)).toEqual({ passed: 0, total: 1 });
    },
  );

  for (const area of ['cluster', 'faults']) {
    it(`${area}: a partition that isolates another node lowers the score`, async () => {
      const name = '05f-suicide';
      const journals = readdirSync('test/recordings/cluster/journal').filter((file) => file.startsWith(name));
      const paths = [`${name}.jsonl`, ...journals.map((file) => `journal/${file}`)];
      const copies = Object.fromEntries(paths.map((path) => [path, `test/recordings/cluster/${path}`]));
      const scenario = readText(`test/recordings/cluster/scenarios/${name}.scn`);
      const scoreOf = (text: string) => score(area, { [`scenarios/${name}.scn`]: text }, {}, copies);
      const intact = await scoreOf(scenario);
      const corrupted = await scoreOf(scenario.replace('node1,node2|node3', 'node1|node2,node3'));
      expect(corrupted.total).toBe(intact.total);
      expect(corrupted.passed).toBeLessThan(intact.passed);
    });
  }
});
