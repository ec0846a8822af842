/** Accounts from logs and other small files, written here in the wordings of several releases. */

import { gzipSync, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { unpack } from '../../../src/incidents/files/unpack';
import { bytesOf, concatenated } from '../../../src/machine/bytes';
import { packBzip2 } from '../../../src/machine/bzip2/pack';
import { dummy, ran, testCib } from '../../../src/pacemaker/scheduler/testcib';
import { readArchive, writeArchive } from '../../../src/programs/text/archive/format';
import { formatXml } from '../../../src/xml/format';
import { given } from '../reports';
import { log, storyOf, summaryOf } from './written-logs';

describe('logs alone', () => {
  test('tell of a lost node in the wording of Pacemaker 1.1, from a host that is not named as its node', async () => {
    const story = await summaryOf(
      log(
        'db2',
        `10 corosync [TOTEM ] A processor failed, forming new configuration.
        12 corosync [TOTEM ] A new membership (10.0.0.2:8) was formed. Members left: 1
        12 corosync [TOTEM ] Failed to receive the leave message. failed: 1
        12 crmd crm_update_peer_state_iter: crm_reap_unseen_nodes: Node db1-hb[1] - state is now lost (was member)
        13 pengine Node db1-hb will be fenced because the node is no longer part of the cluster
        13 pengine LogActions: Move    vip	(Started db1-hb -> db2-hb)
        13 pengine Calculated Transition 4: /var/lib/pacemaker/pengine/pe-warn-1.bz2
        20 stonith-ng Operation 'reboot' [7] (call 2 from crmd.1) for host 'db1-hb' with device 'ilo' returned: -201 (Generic Pacemaker error)
        30 stonith-ng Operation reboot of db1-hb by db2-hb for crmd.1@db2-hb.ab: OK
        35 crmd Operation vip_start_0: ok (node=db2-hb, call=9, rc=0, cib-update=4, confirmed=true)`,
      ),
    );
    expect(story).toMatch(
      /^vip was down for at least 4 s, from 10:00:30 or earlier until 10:00:35\.\ndb2-hb lost contact with db1-hb\./,
    );
    expect(story).toContain(
      'Device ilo failed. db2-hb completed the fencing (reboot) at 10:00:30.\nvip moved from db1-hb to db2-hb.',
    );
  });

  const stopped = `5 corosync [TOTEM ] A new membership (1.9) was formed. Members joined: 3
    10 pacemaker-controld Requesting local execution of stop operation for web on a
    10 pacemaker-controld Result of stop operation for web on a: OK`;
  const started = `5 corosync [TOTEM ] A new membership (1.9) was formed. Members joined: 3
    30 pacemaker-controld Result of start operation for web on b: OK`;

  test('time an outage across clocks that differ by a zone and by seconds', async () => {
    const files = [log('a', stopped), log('b', started, 9 * 3600 + 47)];
    expect(await summaryOf(...files)).toMatch(/^web was down for about 20 s, from 10:00:10 until 10:00:30\./);
    expect((await storyOf(...files)).notices.map(({ text }) => text.en)).toContainEqual(
      expect.stringContaining('(b +47 s)'),
    );
  });

  test('of one node do not show that a resource stayed down', async () => {
    expect(await summaryOf(log('a', stopped))).not.toMatch(/web (was down|is not running)/);
  });

  test('tell a plan as a plan', async () => {
    const { events } = await storyOf(
      log(
        'a',
        `1 pacemaker-schedulerd Actions: Start      web   ( a )
        1 pacemaker-schedulerd Calculated transition 1, saving inputs in /p/pe-input-1.bz2
        2 pacemaker-controld Result of probe operation for web on a: ok
        2 pacemaker-schedulerd Calculated transition 2, saving inputs in /p/pe-input-2.bz2`,
      ),
    );
    expect(events).toMatchObject([
      { outcome: 'abandoned', text: { en: expect.stringMatching(/^web was to start on a\./) } },
    ]);
  });

  test('name near misses, each with its line', async () => {
    const { summary } = await storyOf(
      log(
        'a',
        `1 corosync [TOTEM ] A processor failed, forming new configuration: token timed out (3000ms), waiting 3600ms for consensus.
        2 corosync [TOTEM ] A new membership (1.9) was formed. Members
        50 corosync [MAIN  ] Corosync main process was not scheduled (@1) for 2500.1 ms (threshold is 2400.0 ms).
        90 crmd State transition S_IDLE -> S_POLICY_ENGINE`,
      ),
    );
    expect(summary.find(({ topic }) => topic === 'near-misses')?.statements).toMatchObject([
      { text: { en: expect.stringContaining('lost the token after 3 s') }, evidence: [{ file: 'a.log', line: 1 }] },
      { text: { en: expect.stringContaining('did not get to run for 2.5 s') }, evidence: [{ line: 3 }] },
    ]);
  });
});

describe('other files', () => {
  const cib = formatXml(testCib({ resources: dummy('a'), history: { node1: ran('a', 'start') } }));
  const member = (name: string, content: Uint8Array) =>
    ({ name, content, kind: 'file', mode: 0, uid: 0, gid: 0, user: '', group: '', time: 0, target: '' }) as const;

  test('a pasted CIB tells what runs where, and is reviewed', async () => {
    const story = await storyOf(
      given('paste.txt', `# date\n2024-03-01 10:00:00 UTC \n${cib}# pcs cluster cib\n${cib}`),
    );
    expect(story.report.en).toMatch(/## State at the end\n.*- a is running on node1\..*## Configuration review\n\n- /s);
  });

  test('crm_mon’s XML tells the state and the failures', async () => {
    const xml = `<pacemaker-result api-version="2.25"><summary><current_dc name="n1" with_quorum="true"/><last_update time="Fri Mar  1 10:00:00 2024"/></summary>
      <nodes><node name="n1" online="true"/><node name="n2" online="false"/></nodes>
      <resources><resource id="web" role="Started"><node name="n1"/></resource></resources>
      <failures><failure op_key="web_monitor_10000" node="n1" exitstatus="not running" last-rc-change="2024-03-01 09:00:00Z"/></failures></pacemaker-result>`;
    expect(await summaryOf(given('status', xml))).toMatch(
      /monitor of web failed on n1 .*web is running on n1\.\nn2 is offline\./s,
    );
  });

  test('a status that says nothing is refused with the command to use, and an unknown file is named', async () => {
    await expect(storyOf(given('status.txt', 'Cluster Summary:\n  * Stack: corosync\n'))).rejects.toThrow(
      'pcs cluster cib',
    );
    expect((await storyOf(given('cib.xml', cib), given('notes.txt', 'called support'))).unread).toEqual(['notes.txt']);
  });

  test('every file that is left out is named, and only as left out', async () => {
    const { unread, notices } = await storyOf(
      log('a', '1 pacemaker-controld Result of start operation for web on a: ok'),
      given('more.tar', writeArchive([member('b.log', new Uint8Array()), member('system.journal', bytesOf('LPKS'))])),
      { ...given('c/user.journal', ''), isFromArchive: true },
      given('cib.xml', '<cib epoch="1"><configuration><nodes><node id='),
    );
    expect(unread).toEqual(['b.log', 'system.journal', 'c/user.journal', 'cib.xml']);
    const kindsFor = (path: string) => notices.filter(({ text }) => text.en.includes(path)).map(({ kind }) => kind);
    expect(unread.map(kindsFor)).toEqual([['empty'], ['binary-journals'], ['binary-journals'], ['skipped']]);
  });

  test('the report shows only harmless values, also where an agent quotes one', async () => {
    const input = (at: number, ip: string, odd: string) => {
      const parameters = `<instance_attributes id="i"><nvpair id="p" name="ip" value="${ip}"/><nvpair id="q" name="odd" value="${odd}"/></instance_attributes>`;
      const text = formatXml(
        testCib({ resources: dummy('a', {}, parameters), history: { node1: ran('a', 'start', at) } }),
      );
      return given(
        `pe-input-${at}`,
        text
          .replace('<cib ', `<cib execution-date="${1_709_290_000 + at}" `)
          .replace(' rc-code="1"', ` exit-reason="bad ${odd}" rc-code="1"`),
      );
    };
    const { report, events } = await storyOf(input(0, '10.0.0.1', 'Zq-one'), input(1, '10.0.0.2', 'Zq-two'));
    expect(events.map(({ text }) => text.en).join()).toContain('bad Zq-two');
    expect(report.en).toContain('from 10.0.0.1 to 10.0.0.2');
    expect(report.en + report.ko).not.toContain('Zq');
  });

  test('of a sosreport only the cluster’s files are kept', async () => {
    const paths = [
      'var/log/messages',
      'var/log/audit/audit.log',
      'proc/1/status',
      'var/lib/pacemaker/pengine/pe-input-1',
    ];
    const tar = writeArchive(paths.map((path) => member(`sosreport-a/${path}`, bytesOf(path))));
    const { files } = await unpack([given('sos', gzipSync(tar))]);
    expect(files.map(({ path }) => path)).toEqual([`sosreport-a/${paths[0]}`, `sosreport-a/${paths[3]}`]);
  });

  test('xz is read, and so are files with zeros after their end', async () => {
    const xz = Buffer.from(
      '/Td6WFoAAATm1rRGAgAhARYAAAB0L+WjAQAFaGVsbG8KAAAApWCX8ZT2/eAAAR4GwS+kHR+2830BAAAAAARZWg==',
      'base64',
    );
    const padded = [gzipSync, packBzip2].map((pack) => concatenated([pack(bytesOf('hello\n')), new Uint8Array(700)]));
    const { files, errors } = await unpack([xz, ...padded].map((bytes) => given('file', bytes)));
    expect([errors, files.map(({ bytes }) => Buffer.from(bytes).toString())]).toEqual([
      [],
      ['hello\n', 'hello\n', 'hello\n'],
    ]);
  });

  test('a pax header gives the next member its name, and a zip its date', async () => {
    const tar = writeArchive([member('PaxHeaders/x', bytesOf('18 path=long/name\n')), member('x', bytesOf('a'))]);
    // The type flag goes from "0" to "x", and the name's first letter makes up for it in the checksum.
    tar[156] = 0x78;
    tar[0] = (tar[0] ?? 0) - (0x78 - 0x30);
    expect(readArchive(tar)?.map(({ name }) => name)).toEqual(['long/name']);
    const { files } = await unpack([given('zip', zipSync({ a: [bytesOf('a'), { mtime: new Date(2024, 2, 1, 10) }] }))]);
    expect(files[0]?.time).toBe(Date.UTC(2024, 2, 1, 10));
  });
});
