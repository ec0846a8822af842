import { expect, test } from 'vitest';
import { crmCommand, crmSentence } from '../../../../src/analysis/crm-advice';
import { nativeIn } from '../../../../src/analysis/diagnosis/cause';
import { CIB_RULES } from '../../../../src/analysis/review/cib';
import { NODE_RULES } from '../../../../src/analysis/review/machines';
import { startWorld } from '../../../../src/lab/worlds/worlds';
import { Cluster } from '../../../../src/library';
import { machinesOf } from '../../machines';

const CONFIGURATION = `root@web1:~# crm configure show
node 1: web1
node 2: web2 attributes rack=1 standby=on
primitive db ocf:pacemaker:Stateful op monitor interval=10s
primitive mail Dummy
primitive power stonith:fence_ipmilan params pcmk_host_list="web1 web2"
primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s
primitive web Dummy op monitor interval=10s
group site web vip
clone dbs db meta promotable=true
fencing_topology web1: power web2: power
property cib-bootstrap-options: cluster-name=debian stonith-enabled=false dc-deadtime=30s
rsc_defaults rsc-options: priority=7
`;

const copy = await Cluster.create({ files: { 'paste.txt': CONFIGURATION } });

const CIB = 'cibadmin --query --scope configuration';
const CONF_OF_PEER = 'ssh -o StrictHostKeyChecking=no web2 cat /etc/corosync/corosync.conf';

/** A cure, a command that shows its effect, and what comes or goes in that output. */
test.each<[string, string, RegExp]>([
  ['pcs node unstandby web1 web2', CIB, /name="standby" value="on"/],
  ['pcs node attribute web2 rack=', CIB, /name="rack"/],
  ["pcs node attribute web1 site='a b'", CIB, /value="a b"/],
  ['pcs node utilization web1 cpu=2 memory=64', CIB, /name="memory" value="64"/],
  ['pcs property set dc-deadtime=', CIB, /dc-deadtime/],
  ['pcs resource defaults update priority=', CIB, /name="priority"/],
  ['pcs resource op defaults update timeout=77', CIB, /value="77"/],
  ['pcs resource update mail op monitor interval=30s', CIB, /interval="30s"/],
  ['pcs resource op add db monitor interval=29s role=Promoted', CIB, /interval="29s"/],
  ['pcs resource group add site vip --before web', CIB, /id="vip".*id="web"/s],
  ['pcs stonith level clear target web2', CIB, /target="web2"/],
  ['pcs constraint order promote dbs then start site', CIB, /first-action="promote"/],
  ['pcs constraint order mail then start site', CIB, /first="mail"/],
  ['pcs constraint colocation add site with Promoted dbs', CIB, /with-rsc-role="(Promoted|Master)"/],
  ["pcs constraint location site rule score=-INFINITY 'not_defined pingd or pingd lt 1'", CIB, /not_defined/],
  ['pcs constraint location mail prefers web1=0 web2=0', CIB, /rsc_location[^>]*node="web2"/],
  ['pcs cluster disable --all', 'ssh -o StrictHostKeyChecking=no web2 systemctl is-enabled pacemaker', /disabled/],
  [
    'pcs cluster stop --all && pcs quorum update wait_for_all=0 && pcs cluster start --all --wait=120',
    `systemctl is-active pacemaker && ${CONF_OF_PEER}`,
    /wait_for_all: 0/,
  ],
])('%s has its effect in crm', async (cure, look, effect) => {
  const cluster = await copy.fork();
  const isShown = async () => effect.test((await cluster.run('web1', look)).stdout);
  const before = await isShown();

  expect(crmCommand(cure)).not.toContain('pcs ');
  const { exitCode, stderr } = await cluster.run('web1', crmCommand(cure));
  expect(exitCode, stderr).toBe(0);
  expect(await isShown()).toBe(!before);
});

test('a group is reordered in one commit', async () => {
  const cluster = await copy.fork();
  const epoch = async () => Number(/ epoch="(\d+)"/.exec((await cluster.run('web1', 'cibadmin --query')).stdout)?.[1]);
  const before = await epoch();

  await cluster.run('web1', crmCommand('pcs resource group add site web --after vip'));
  expect((await cluster.run('web1', 'crm configure show site')).stdout).toContain('group site vip web');
  expect(await epoch()).toBe(before + 1);
});

test('a lab with only crm gets the same reordering as a rehearsal', async () => {
  const { run, simulation } = machinesOf(await startWorld('after-debian', 1));
  await run('node1', 'apt-get install -y crmsh');

  const text = 'pcs resource group add site web --after vip && pcs resource cleanup web';
  expect(nativeIn(simulation.world, { machine: 'node1', text }).text).toBe(crmCommand(text));
});

test.each(['no-wait-for-all', 'quorum-too-low', 'node-holds-quorum'] as const)(
  'the advice for %s says to stop the cluster',
  (id) => {
    const { en, ko } = NODE_RULES[id].cure;

    expect(crmSentence(en)).toMatch(/Stop the cluster|With the cluster stopped/);
    expect(crmSentence(ko)).toContain('클러스터를 중지');
  },
);

test('no rule of the review names pcs to a user of crm', () => {
  const advice = Object.values({ ...CIB_RULES, ...NODE_RULES }).flatMap(({ cure }) => [cure.en, cure.ko]);
  expect(advice.map(crmSentence).filter((text) => text.includes('pcs '))).toEqual([]);
});

test('the stress test proves its cures in crm', { timeout: 300_000 }, async () => {
  const cluster = await Cluster.create({ files: { 'paste.txt': CONFIGURATION.replace(' standby=on', '') } });
  const { text, findings } = await cluster.stress();

  expect(findings.flatMap(({ cure }) => cure.map(({ command }) => command))).toContain(
    'crm configure monitor mail 30s',
  );
  expect(text.split('\n').filter((line) => line.includes('pcs ') && !line.startsWith('- Assumed:'))).toEqual([]);
});

test('a copy of text from pcs has no crm', async () => {
  const cluster = await Cluster.create({ files: { 'paste.txt': `${CONFIGURATION}root@web1:~# pcs --version\n` } });
  expect((await cluster.run('web1', 'crm status')).exitCode).toBe(127);
});
