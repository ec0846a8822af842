import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { withoutSecrets } from '../../../src/incidents/rehearsal/plan/masking';
import { Secrets } from '../../../src/incidents/secrets';
import { parseXml } from '../../../src/xml/parse';
import { given } from '../reports';
import { log, storyOf } from './written-logs';

const CASES = 'test/cases/incidents';

async function reportOf(file: ReturnType<typeof given>): Promise<string> {
  const { report } = await storyOf(file);
  return `${report.en}\n${report.ko}`.replaceAll('\\', '');
}

test('a key and a password that is an ordinary word are masked, and the reasons still tell what failed', async () => {
  const report = await reportOf(given('secret.log', readFileSync('test/integration/incidents/secret.log', 'utf8')));

  expect(report).not.toMatch(/Tulip|sunflower/);
  expect(report).toContain('mount failed with key=****');
  expect(report).toContain('login as backup with password **** was refused');
});

test("a report says, before it quotes anything, that it can't tell a common word from a password", async () => {
  const { report } = await storyOf(log('node1', '0 backupd error: the array rejected engine'));

  expect(report.en).toMatch(/can’t tell whether one of those is a password.*rejected engine/s);
  expect(report.ko).toMatch(/암호가 있는지는 Quorate가 알 수 없으므로.*rejected engine/s);
});

/** Each message, and what must not remain of it. */
const MESSAGES = [
  ['the array answered marmalade and gave up', /marmalade/],
  ['tried correct horse battery staple', /horse|battery|staple/],
  ['the passphrase is cluster', /is cluster/],
  ['the password of user root is engine', /engine/],
  ['wrong password for root: engine', /engine/],
  ['engine is not the password', /engine/],
  ['tried 482 as a password', /482/],
  ['login as root with engine failed', /engine/],
  ['login root/engine was refused', /engine/],
  ['authentication of root:engine failed', /engine/],
  ['user root with 482 was refused', /482/],
  ['unknown option --unlock engine', /engine/],
  ['unknown option -P secret', /-P secret/],
  ['login root:password was refused', /root:password/],
  ['unlock with PIN 482 failed', /482/],
  ['code 48151623 was refused', /48151623/],
  ['bad value unlock=master given', /master/],
  ['bad value phrase="start the engine" given', /engine/],
  ['no answer to Start-Stop!9', /Stop/],
  ['no answer to MasterKey', /Master/],
  ['no answer to Cluster2024', /2024\b(?!-)/],
  ['cannot open /var/run/vault/hvs.CAESIJ9x/lease', /CAESIJ/],
  ['cannot reach amqp://svc:otter@mq/jobs', /otter/],
  ['rejected AKIAIOSFODNN7EXAMPLE', /AKIA/],
  ['rejected c3VuZmxvd2Vy== twice', /c3Vu/],
  ['rejected 9f86d081-884c-7d65-9a2f-eaa0c55ad015', /9f86|884c/],
  ['rejected 해바라기씨 twice', /해바라기/],
  ['rejected !@#$%^ twice', /#\$%/],
  ['got {"k":"walnut"} back', /walnut/],
] as const;

const result = (text: string) => `0 pacemaker-controld Result of start operation for db on node1: ${text}`;
const status = (lines: string) =>
  given(
    'status.txt',
    `Cluster name: shop\nStack: corosync\nCurrent DC: node1 (version 2.1.5) - partition with quorum\n${lines}\n`,
  );
const escaped = (text: string) => text.replaceAll('"', '&quot;');
const cibWith = (reason: string) =>
  readFileSync(`${CASES}/one-failed-start.xml`, 'utf8')
    .replaceAll(/ exit-reason="[^"]*"/g, '')
    .replaceAll('<lrm_rsc_op ', () => `<lrm_rsc_op exit-reason="${escaped(reason)}" `);

describe.each<[string, (message: string) => ReturnType<typeof given>]>([
  ["an operation's reason", (message) => log('node1', result(`error (${message})`))],
  ["an operation's result", (message) => log('node1', result(message))],
  ["an agent's output", (message) => log('node1', `0 pacemaker-execd db_start_0[7] error output [ ${message} ]`)],
  [
    "a fence agent's output",
    (message) => log('node1', `0 pacemaker-fenced fence_pdu[7] error output [ ERROR: ${message} ]`),
  ],
  [
    'the reason for a fencing',
    (message) => log('node1', `0 pacemaker-schedulerd Cluster node node2 will be fenced: ${message}`),
  ],
  ["another program's line", (message) => log('node1', `0 backupd error: ${message}`)],
  [
    'a line without a time',
    (message) => given('paste', `pacemaker-controld[1]: notice: ${result(`error (${message})`).slice(21)}\n`),
  ],
  [
    'a pasted status',
    (message) =>
      status(
        `Online: [ node1 ]\nFull list of resources:\n db (ocf::heartbeat:Dummy): Stopped\nFailed Resource Actions:\n* db_start_0 on node1 'unknown error' (1): call=3, status=complete, exitreason='${message}', last-rc-change='Fri Mar  1 10:00:00 2024', queued=0ms, exec=1ms`,
      ),
  ],
  ['a CIB', (message) => given('cib.xml', cibWith(message))],
])('in %s', (_, fileWith) => {
  test('ordinary words stay', async () => {
    const message = 'device /dev/sdb1 is busy, and port 5432 of 10.0.0.7 gave no answer within 20s';

    expect(await reportOf(fileWith(message))).toContain(message);
  });

  test('nothing else does', async () => {
    for (const [message, secret] of MESSAGES) expect(await reportOf(fileWith(message))).not.toMatch(secret);
  });
});

test("a rehearsal's copy has none of them in its agents' reasons", () => {
  for (const [message, secret] of MESSAGES) {
    const { cib } = withoutSecrets(parseXml(cibWith(message)), new Secrets([]));

    expect(JSON.stringify(cib).match(/"exit-reason":"(\\.|[^"])*"/)?.[0]).not.toMatch(secret);
  }
});
