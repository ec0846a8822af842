import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync, zipSync } from 'fflate';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { main } from '../../../src/cli/main';
import { stepView } from '../../../src/engine/incident/view';
import { type GivenFile, unpack } from '../../../src/incidents/files/unpack';
import { openIncident } from '../../../src/incidents/incident';
import { bytesOf, concatenated, textOf } from '../../../src/machine/bytes';
import { packBzip2 } from '../../../src/machine/bzip2/pack';
import { dummy, ran, testCib } from '../../../src/pacemaker/scheduler/testcib';
import { writeArchive } from '../../../src/programs/text/archive/format';
import { formatXml } from '../../../src/xml/format';
import { INSTALL } from '../machines';
import { type Act, given, power, reportAfter } from '../reports';
import { install } from '../trio';

const REAL_REPORT = 'test/recordings/troubles/reports/failed-stop/failed-stop.tar.bz2';

const storyOf = async (...files: GivenFile[]) => (await openIncident(files)).story;
/** The summary without the review, one sentence a line. */
const headlineOf = async (...files: GivenFile[]) =>
  (await storyOf(...files)).summary
    .filter(({ topic }) => topic !== 'review')
    .flatMap(({ statements }) => statements.map(({ text }) => text.en))
    .join('\n');
const sentencesOf = async (...files: GivenFile[]) =>
  (await storyOf(...files)).events.map(({ text }) => text.en).join('\n');
const noticesOf = async (...files: GivenFile[]) => (await storyOf(...files)).notices.map(({ kind }) => kind);
const unpacked = async (report: GivenFile) => (await unpack([report])).files;

const isInput = ({ path }: GivenFile) => /\/pe-.*bz2$/.test(path);
const edited = (file: GivenFile, edit: (text: string) => string) => ({
  ...file,
  bytes: bytesOf(edit(textOf(file.bytes))),
});

const root = mkdtempSync(join(tmpdir(), 'quorate-incident-'));
afterAll(() => rmSync(root, { recursive: true }));

async function quorate(...args: string[]): Promise<[status: number, stdout: string, stderr: string]> {
  const spies = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true));
  try {
    const status = await main(['incident', ...args]);
    const [stdout = '', stderr = ''] = spies.map(({ mock }) => mock.calls.map(([text]) => text).join(''));
    return [status, stdout, stderr];
  } finally {
    vi.restoreAllMocks();
  }
}

function saved(name: string, content: Uint8Array | string): string {
  writeFileSync(join(root, name), content);
  return join(root, name);
}

const ISOLATE: Act = { kind: 'split', network: 'internal', island: ['node2'] };
const KILL_APP = 'node2# rm /run/Dummy-app.state';
const SLOW_AGENT = 'case $1 in start) touch /run/s;; stop) sleep 9;; monitor) test -e /run/s || exit 7;; esac';

describe('the story', () => {
  test.each<[string, Act[], RegExp, RegExp?]>([
    [
      'a split',
      [ISOLATE, 60, { kind: 'heal' }, 40],
      /^app (was|may have been) down .*lost contact with node2.*\nnode2 was fenced because the cluster lost contact with it\. Its own log shows that it was still running/s,
    ],
    [
      'quorum lost without fencing',
      ['pcs property set stonith-enabled=false', ISOLATE, 30, { kind: 'heal' }, 30],
      /The partition of node2 had no quorum \(no-quorum-policy=stop\)/,
      /^(?!.*left the cluster).*app stopped on node2 because .* no quorum.*node2 joined/s,
    ],
    [
      'fencing that fails until it is confirmed',
      ['pcs stonith update kvm password=wrong', 5, power('node2', 'off'), 200, 'pcs stonith confirm node2 --force', 90],
      /node2 had to be fenced because the cluster lost contact with it\..* Fencing failed.* An administrator confirmed at/,
      /^(?!.*the DC asked).*kvm was to restart on node\d because its parameters changed/s,
    ],
    [
      'a monitor that fails up to the threshold',
      ['pcs resource meta app migration-threshold=2', KILL_APP, 10, KILL_APP, 10, 'pcs resource cleanup app', 10],
      /\nThe monitor of app failed on node2 \(not running\)\.\n.*migration-threshold of 2\.\napp moved from node2 to node3/s,
      /app restarted on node2 because its monitor failed.*The failures of app on node2 were cleaned up/s,
    ],
    [
      'a start that fails everywhere',
      ['pcs resource create addr IPaddr2 ip=10.99.0.1', 20],
      /\nThe start of addr failed on node\d \(error: \[findif\] failed\).*\naddr is not running because/s,
    ],
    [
      'standby, a ban and fencing by hand',
      ['pcs node standby node2', 10, 'pcs resource ban app node3', 10, 'pcs stonith fence node3', 30],
      /^node3 was fenced because that was requested with stonith_admin/m,
      /^(?!.*lost contact).*app moved from node2 to node3 because node2 is in standby.*app moved from node3 to node1 because node3 is banned by cli-ban-app-on-node3/s,
    ],
    [
      'a promotion',
      ['pcs resource create db ocf:pacemaker:Stateful promotable', 10, 'pcs node standby node1', 10],
      /^db (may have )?had no promoted instance.*\nnode1 was put into standby\./,
      /db was promoted on node1.*db stopped on node1 because node1 is in standby.*db was promoted on node[23]/s,
    ],
    [
      'a DC that changes',
      ['pcs cluster stop node3', 10, 'pcs cluster start --wait node3', 10, 'pcs cluster stop node2', 10],
      /^app (was|may have been) down.*\nnode2 began to leave the cluster/,
      /node3 began to leave.*became the DC.*app moved from node2 to node3 because node2 is shutting down/s,
    ],
    [
      'a lost remote node',
      [
        'pcs cluster node remove node3',
        `node3# ${INSTALL} pacemaker-remote`,
        'pcs host auth -u hacluster -p centos node3',
        'pcs cluster node add-remote node3 op monitor interval=10s timeout=10s --wait',
        'pcs constraint location app prefers node3=500 --force',
        10,
        power('node3', 'off'),
        60,
      ],
      /\nnode3 was fenced because the monitor of node3 (failed|timed out) on node\d.*\napp moved from node3 to node2/s,
    ],
    [
      'a stop that times out',
      [
        `node2# ${install('/usr/lib/ocf/resource.d/test/Slow', SLOW_AGENT)}`,
        'pcs resource create slow ocf:test:Slow op stop timeout=3s --force',
        10,
        'pcs resource disable slow',
        40,
      ],
      /^node2 was fenced because the stop of slow timed out after 3 s\./m,
    ],
  ])('of %s', async (_, acts, headline, sentences) => {
    const report = await reportAfter(acts);
    expect(await headlineOf(report)).toMatch(headline);
    if (sentences) expect(await sentencesOf(report)).toMatch(sentences);
    for (const { text } of (await storyOf(report)).events) expect(text.ko).toMatch(/니다[^.]*\.$|\)\.$/);
  });
});

describe('a node that loses its power', () => {
  let made: Promise<GivenFile> | undefined;
  const report = () => {
    made ??= reportAfter([
      `pcs resource update app passwd=Tr0ub4dor; logger 'tried Tr0ub4dor'; logger "$(printf 'red \\033[31m')"`,
      10,
      power('node2', 'off'),
      60,
    ]);
    return made;
  };
  const FENCED = /^node2 was fenced because the cluster lost contact with it\./m;

  test('is drawn as unclean at the turning point, and as a member at the end', async () => {
    const { story, resultAt } = await openIncident([await report()]);
    const node2At = (step = 0) => {
      const result = resultAt(step);
      return result && stepView(result, story.events).machines.node2?.state;
    };
    expect(story.turningPoint?.text.en).toMatch(/^node2 was fenced .* a crash, a freeze or a power cut/);
    expect([node2At(story.turningPoint?.step), node2At(story.steps.length - 1)]).toEqual(['unclean', 'member']);
  });

  test('has the same story in any archive, with wrapped numbers and with an input twice', async () => {
    const files = await unpacked(await report());
    const expected = await sentencesOf(await report());
    const members = files.map(({ path, bytes, time }) => {
      const owner = { mode: 0o644, uid: 0, gid: 0, user: 'root', group: 'root' };
      return { name: path, kind: 'file', ...owner, time: Math.floor(time / 1000), target: '', content: bytes } as const;
    });
    const tar = writeArchive(members);
    for (const archive of [tar, gzipSync(tar), zipSync({ 'inner.tar': tar })])
      expect(await sentencesOf(given('download', archive))).toBe(expected);
    const inputs = files.filter(isInput);
    const renamed = inputs.map((file, at) => ({ ...file, path: `pe-input-${(at + 3998) % 4000}.bz2` }));
    expect(await sentencesOf(...renamed.toReversed(), ...inputs)).toBe(await sentencesOf(...inputs));
  });

  test('is told from the inputs alone, and from the logs alone', async () => {
    const files = await unpacked(await report());
    const inputs = files.filter(isInput);
    expect(await headlineOf(...inputs)).toMatch(/^node2 (was|had to be) fenced because the cluster lost contact/m);
    expect(await noticesOf(...inputs)).toEqual(['no-logs']);
    const rest = files.filter((file) => !isInput(file));
    expect(await headlineOf(...rest)).toMatch(FENCED);
    expect(await sentencesOf(...rest)).toContain('app moved from node2 to node3');
    expect(await noticesOf(...rest)).toContain('inputs-missing');
  });

  test('leads the summary, although a whole log tells of an earlier fencing', async () => {
    const earlier =
      'May  1 09:00:00 node1 pacemaker-controld[1]:  notice: Peer node3 was terminated (off) by node1 on behalf of stonith_admin.1@node1: OK';
    const files = [await report(), given('messages', earlier)];
    expect(await sentencesOf(...files)).toMatch(/^node3 was fenced/);
    expect((await storyOf(...files)).turningPoint).toMatchObject({ kind: 'fencing', node: 'node2' });
  });

  test('is told from the inputs of a newer Pacemaker, whose node states are times', async () => {
    const newer = (await unpacked(await report())).map((file) =>
      edited(file, (text) =>
        text
          .replace(/value="2\.1\.5[^"]*"/, 'value="2.1.9-1.el9"')
          .replace(/(in_ccm|crmd)="(true|online)"/g, '$1="1683500000"')
          .replace(/(in_ccm|crmd)="(false|offline)"/g, '$1="0"'),
      ),
    );
    expect(await sentencesOf(...newer)).toBe(await sentencesOf(await report()));
    expect((await storyOf(...newer)).notices[0]?.text.en).toContain('a newer Pacemaker (2.1.9)');
  });

  test('is printed without secrets or control characters, as text, as JSON and in Korean', async () => {
    const file = saved('report.tar', (await report()).bytes);
    const plain = saved(
      'cib.xml',
      '<cib><configuration><nvpair name="passwd" value="Tr0ub4dor"/></configuration></cib>',
    );
    const [status, text] = await quorate(file, plain, '--logs');
    const [, json] = await quorate(file, plain, '--logs', '--json');
    expect(status).toBe(0);
    expect(text).toMatch(/tried \*{4}\n.*red (\\x1b|#033)\[31m/s);
    expect(text + json).not.toMatch(/Tr0ub4dor|\x1b/);
    expect(JSON.parse(json).events).toContainEqual(
      expect.objectContaining({
        kind: 'fencing',
        node: 'node2',
        outcome: 'done',
        time: expect.stringMatching(/^2023-.*Z$/),
      }),
    );
    expect((await quorate(file, '--language', 'ko'))[1]).toContain(
      'node2 노드는 클러스터와 연락이 끊겼기 때문에 펜싱되었습니다.',
    );
  });
});

describe('single inputs', () => {
  const input = (seconds: number, cluster: Parameters<typeof testCib>[0]) =>
    given(`pe-input-${seconds}`, formatXml(testCib(cluster)).replace('<cib ', `<cib execution-date="${seconds}" `));

  test('the scheduler runs at each execution date', async () => {
    const cluster = {
      resources: dummy('a'),
      history: { node1: ran('a', 'start') },
      constraints: `<rsc_location id="later" rsc="a"><rule id="r" score="-INFINITY"><date_expression id="d" operation="gt" start="2025-01-01 00:00:00Z"/></rule></rsc_location>`,
    };
    const { steps } = await storyOf(input(1_800_000_000, cluster), input(1_710_000_000, cluster));
    expect(steps.map(({ decisions }) => decisions.map(({ verb }) => verb))).toEqual([[], ['Stop']]);
  });

  test('a node that returns as the DC goes on with the story of the others', async () => {
    const standby = { node3: { standby: 'on' } };
    const down = { node1: 'in_ccm="false" crmd="offline" join="down" expected="down"' };
    const ledByNode2 = edited(input(2, { states: down, attributes: standby }), (text) =>
      text.replace('dc-uuid="1"', 'dc-uuid="2"'),
    );
    expect((await sentencesOf(input(1, {}), ledByNode2, input(3, { attributes: standby }))).split('\n')).toEqual([
      'node1 left the cluster.',
      'node3 was put into standby.',
      'node2 became the DC.',
      'node1 joined the cluster.',
      'node1 became the DC.',
    ]);
  });

  test('a changed password shows as a change, without its values', async () => {
    const [before, after] = ['old', 'new'].map((value, at) =>
      input(1_710_000_000 + at, {
        resources: dummy(
          'a',
          {},
          `<instance_attributes id="i"><nvpair id="p" name="password" value="${value}"/></instance_attributes>`,
        ),
      }),
    );
    expect(before && after && (await sentencesOf(before, after))).toContain('Changed a password from **** to ****.');
  });

  test('a CIB without status fences nobody, and is read from a Windows copy of a terminal', async () => {
    const text = formatXml(testCib({ resources: dummy('a') })).replace(/<status>.*<\/status>/s, '<status/>');
    const utf16 = Buffer.from(`\ufeff# pcs cluster cib\r\n${text.replaceAll('\n', '\r\n')}# `, 'utf16le');
    const { steps, notices, summary } = await storyOf(given('cib.xml', utf16));
    expect(summary[0]?.statements[0]?.text.en).toMatch(/^Without a status/);
    expect(steps).toMatchObject([{ fencing: [], decisions: [{ verb: 'Start', to: 'node1' }] }]);
    expect(notices[0]?.kind).toBe('no-status');
  });
});

describe('bad input', () => {
  const CIB = bytesOf(formatXml(testCib({})));
  const tar = () =>
    writeArchive([
      {
        name: 'cib.xml',
        kind: 'file',
        mode: 0,
        uid: 0,
        gid: 0,
        user: '',
        group: '',
        time: 0,
        target: '',
        content: CIB,
      },
    ]);
  const flipped = (bytes: Uint8Array) => bytes.map((byte, at) => (at === bytes.length >> 1 ? ~byte : byte));
  const nested = (depth: number): Uint8Array => (depth === 0 ? CIB : gzipSync(nested(depth - 1)));
  const bomb = (packed: Uint8Array) => concatenated(Array.from({ length: 2_000 }, () => packed));

  test.each<[string, () => Uint8Array | string, string]>([
    ['empty', () => '', 'No CIB or scheduler input was found'],
    ['other.xml', () => '<domain/>', 'No CIB or scheduler input was found'],
    ['cut.xml', () => CIB.subarray(0, 500), 'is not well-formed XML (line'],
    ['cut.tar', () => tar().subarray(0, 1024), 'is damaged'],
    ['cut.gz', () => gzipSync(tar()).subarray(0, 200), 'is damaged'],
    ['flipped.gz', () => flipped(gzipSync(tar(), { level: 0 })), 'is damaged'],
    ['flipped.bz2', () => flipped(packBzip2(CIB)), 'is damaged'],
    ['cut.zip', () => zipSync({ 'cib.xml': CIB }).subarray(0, 200), 'is damaged'],
    ['report.xz', () => Uint8Array.of(0xfd, 0x37, 0x7a, 0x58, 0x5a, 0), 'is damaged'],
    ['report.zst', () => Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0), 'is compressed with zstd'],
    ['deep.gz', () => nested(7), 'more than 6 levels deep'],
    ['bomb.gz', () => gzipSync(new Uint8Array(12 * 2 ** 20)), 'more than the limit of 300 MB'],
    ['bomb.bz2', () => bomb(packBzip2(new Uint8Array(2 ** 20))), 'more than the limit of 300 MB'],
  ])('%s is refused', async (name, content, message) => {
    expect(await quorate(saved(name, content()))).toEqual([2, '', expect.stringContaining(message)]);
  });

  test('a missing file, and no file, are refused', async () => {
    expect(await quorate(join(root, 'none'))).toEqual([2, '', expect.stringContaining('no such file')]);
    expect((await quorate())[0]).toBe(2);
  });

  test('a damaged input among good ones is skipped', async () => {
    expect(await noticesOf(given('cib.xml', CIB), given('pe-input-1.bz2', 'BZh9'))).toContain('skipped');
  });
});

test('the real report of a failed stop', async () => {
  const [status, text] = await quorate(REAL_REPORT);
  expect(status).toBe(0);
  expect(text).toMatch(
    /Incident 1 .*ledger was down .* until 11:40:30\..*11:40:08 {2}node2 was put into standby\..*node2 was fenced because the stop of ledger timed out after 10 s\. node1 completed the fencing \(reboot\) at 11:40:26\..*Incident 2 /s,
  );
  expect(text).toContain('11:41:34  Changed ledger op stop timeout from 10s to 60s.');
  expect(text).not.toContain('Note:');
});
