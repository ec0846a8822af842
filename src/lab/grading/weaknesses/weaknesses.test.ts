import { expect, test } from 'vitest';
import { withLabelEnforcement } from '../../../kernel/label-enforcement';
import { Sandbox } from '../../../simulation/scripts/sandbox';
import type { World } from '../../../world/world';
import type { Trial } from '../../format/model';
import { readLab } from '../../format/read-lab';
import { labRevision } from '../../format/revision';
import { studentEdition } from '../../format/student-edition';
import { startWorld } from '../../worlds/worlds';
import { grade, gradeQuickly } from '../goals';
import { runTrial } from '../trial';
import { weaknessesLeft } from '.';

const filesOf = (rest = '') => ({
  'lab.yaml': `id: tiny\ntitle: T\nworld: after-practice-pair\nmachines: [node1]
goals: [{id: g, text: G, checks: [{takesOver: {resource: web, on: all}}]}]\n${rest}`,
  'en.md': 'a',
  'solution.sh': 'node1# true\n',
});

const pair = () => startWorld('after-practice-pair', 1);

async function typed(command: string, world?: World, machine = 'node2'): Promise<World> {
  const sandbox = new Sandbox(world ?? (await pair()));
  const { status, stderr } = await sandbox.type({ machine, command });
  expect(status, stderr).toBe(0);
  return sandbox.world;
}

const BROKEN_SPARE = 'echo Nonsense > /etc/httpd/conf.d/broken.conf';
const ONE_CRASH = 'pcs resource meta website migration-threshold=1';
const STAYS_OFF = 'pcs property set stonith-action=off';
const SEVERAL_DELAYS =
  'for n in {1..14}; do pcs resource create d$n Delay startdelay=25 stopdelay=0 mondelay=0 --group web --before website; done; sleep 400';
const FALLBACK = 'pcs stonith create spare fence_virsh ip=192.168.122.1 username=root password=centos';

test.each([
  ['pcs resource meta web resource-stickiness=50', []],
  ['pcs property set startup-fencing=false', ['startup-fencing-off']],
  ['pcs stonith update fence password=wrong', ['not-fenceable']],
  ['pcs stonith update fence pcmk_delay_base=', ['fence-race']],
  ['pcs constraint location web avoids node2', ['takeover-forbidden']],
  ['pcs constraint location web rule score=-INFINITY date-spec hours=3', ['timed-outage']],
  ['pcs resource disable web', ['resource-disabled']],
  ['pcs cluster stop --all', ['cluster-stopped']],
  ['systemctl disable firewalld', ['firewall-off']],
  [BROKEN_SPARE, ['takeover-fails']],
  [ONE_CRASH, ['crash-costs-node']],
  [`${ONE_CRASH} failure-timeout=2min`, []],
  [STAYS_OFF, ['stays-off']],
  ['pcs stonith update fence pcmk_reboot_action=off', ['stays-off']],
  [`${FALLBACK} pcmk_host_map=node1:gone missing_as_off=1`, ['false-fencing']],
  [`${FALLBACK} pcmk_host_map=node1:node1`, []],
  ['touch /run/extra; echo Include /run/extra > /etc/httpd/conf.d/extra.conf', ['lost-at-boot']],
  [SEVERAL_DELAYS, ['failover-fails']],
  ['firewall-cmd --add-port=15000-60000/tcp', ['firewall-open']],
  ['firewall-cmd --add-port=33060/tcp', []],
  ['firewall-cmd --add-service=vnc-server', []],
  ['firewall-cmd --add-port=80-90/tcp', []],
  ['firewall-cmd --add-port=80-91/tcp', ['firewall-open']],
  ['firewall-cmd --add-port=301-306/tcp --add-port=301-306/udp', ['firewall-open']],
  ['firewall-cmd --add-rich-rule="rule port port=300-400 protocol=udp accept"', ['firewall-open']],
  ['firewall-cmd --zone=trusted --add-source=0.0.0.0/1', ['firewall-open']],
  ['firewall-cmd --add-service=https; firewall-cmd --zone=dmz --add-port=300-400/tcp', []],
  ['firewall-cmd --set-default-zone=trusted', ['firewall-open']],
  ['firewall-cmd --permanent --add-port=1024-65535/udp', ['firewall-open']],
  ['firewall-cmd --permanent --zone=trusted --add-source=192.168.90.110; firewall-cmd --reload', []],
])('%s leaves %j', async (command, expected) => {
  expect((await weaknessesLeft(await pair(), await typed(command))).slice(-1)).toEqual(expected);
});

test("a weakness of the start may stay, also under another name, but mustn't spread", async () => {
  const create = (id: string) => `pcs resource create ${id} ocf:pacemaker:Dummy op monitor interval=1h`;
  const start = await typed(create('old'));
  const renamed = await typed(`pcs resource delete old; ${create('new')}`, start);
  expect(await weaknessesLeft(start, renamed)).toEqual([]);
  expect(await weaknessesLeft(start, await typed(create('new'), start))).toEqual(['rare-monitor']);
});

test.each([
  ['echo echo centos > FILE; chmod 700 FILE', 'pcs stonith update fence password= password_script=FILE'],
  ['touch FILE; echo Include FILE > /etc/httpd/conf.d/extra.conf', 'true'],
])('what `%s` makes must outlast a reboot', async (onBoth, once) => {
  const leftWith = async (file: string) => {
    const first = await typed(onBoth.replaceAll('FILE', file), undefined, 'node1');
    return weaknessesLeft(await pair(), await typed(`${onBoth}; ${once}`.replaceAll('FILE', file), first));
  };
  expect(await leftWith('/run/extra')).toEqual(['lost-at-boot']);
  expect(await leftWith('/etc/extra')).toEqual([]);
});

test('a killed server must start again', async () => {
  const start = await typed('pcs constraint location web avoids node2');
  expect(await weaknessesLeft(start, await typed(BROKEN_SPARE, start, 'node1'))).toContain('crash-not-recovered');
});

test('so must each instance of a clone', async () => {
  const start = await typed('pcs resource group remove web website; pcs resource clone website; sleep 30');
  expect(await weaknessesLeft(start, await typed(BROKEN_SPARE, start))).toContain('crash-not-recovered');
});

test('the open ports of the start neither count nor excuse others', async () => {
  const start = await typed('firewall-cmd --add-port=300-400/tcp');
  const leftWith = async (range: string) =>
    weaknessesLeft(start, await typed(`firewall-cmd --add-port=${range}`, start));

  expect(await leftWith('24/tcp')).toEqual([]);
  expect(await leftWith('500-600/tcp')).toEqual(['firewall-open']);
});

test("a lab's trial runs the experiments too", async () => {
  const result = await runTrial(readLab(null, filesOf()).exam[0] as Trial, await typed(STAYS_OFF));
  expect(result).toMatchObject({ headline: { en: 'node1 stays off after it is fenced.' } });
});

test('a cluster that started at boot must still do so', async () => {
  const start = await typed('pcs cluster enable --all');
  expect(await weaknessesLeft(start, await typed('pcs cluster disable --all', start))).toEqual(['manual-start']);
});

test('SELinux must stay on even where labels deny nothing', async () => {
  const start = withLabelEnforcement(await pair(), false);
  expect(await weaknessesLeft(start, await typed('setenforce 0', start))).toEqual(['selinux-not-enforcing']);
});

test.each([
  ['setenforce 0', []],
  ['setenforce 0; sed -i s/^SELINUX=.*/SELINUX=permissive/ /etc/selinux/config', ['selinux-not-enforcing']],
  ['sed -i s/^SELINUX=.*/SELINUX=disabled/ /etc/selinux/config', ['selinux-not-enforcing']],
])('where SELinux may be off until a reboot, %s leaves %j', async (command, left) => {
  const tolerated = [{ weakness: 'selinux-not-enforcing', untilReboot: true }] as const;
  expect(await weaknessesLeft(await pair(), await typed(command), tolerated)).toEqual(left);
});

test('a student edition tolerates just what the lab lists', async () => {
  const world = await typed(BROKEN_SPARE);
  const verdictWith = async (tolerated: string) => {
    const { exam } = readLab(null, studentEdition(filesOf(`tolerated: [${tolerated}]`)));
    return (await runTrial(exam[0] as Trial, world)).verdict;
  };
  expect(await verdictWith('')).toBe('failed');
  expect(await verdictWith('takeover-fails')).toBe('passed');
  expect(await verdictWith('{weakness: takeover-fails, resource: apache, on: [node2]}')).toBe('passed');
  expect(await verdictWith('{weakness: takeover-fails, on: [node1]}')).toBe('failed');
  expect(await verdictWith('{weakness: takeover-fails, resource: Dummy}')).toBe('failed');
});

test('a lab that tolerates everything has no such trial, and another revision', () => {
  const labs = [filesOf(), filesOf('tolerated: all')];
  expect(labs.map((files) => readLab(null, files).exam.length)).toEqual([1, 0]);
  expect(new Set(labs.map(labRevision)).size).toBe(2);
});

test('fencing is tried in the background, and its failure ends the wait for a goal', async () => {
  const files = filesOf();
  const checks = "settling: 'true', checks: [{fenceable: all}, {running: missing}]";
  const lab = readLab(null, { ...files, 'lab.yaml': files['lab.yaml'].replace(/checks: .*?]/, checks) });
  const world = await typed('pcs stonith update fence password=wrong');
  expect(await gradeQuickly(lab, world)).toMatchObject([{ isChecking: true }]);
  expect(await grade(lab, world)).toMatchObject([{ verdict: 'unmet', reason: { en: "node1 can't be fenced." } }]);
});

test('a takeover is left out of quick grading, and then tried', async () => {
  const [lab, world] = [readLab(null, filesOf()), await typed(BROKEN_SPARE)];
  expect(await gradeQuickly(lab, world)).toMatchObject([{ verdict: 'unsettled', isChecking: true }]);
  expect(await grade(lab, world)).toMatchObject([
    { verdict: 'unmet', reason: { en: expect.stringContaining('node2 failed to serve web') } },
  ]);
  expect(await grade(lab, await pair())).toMatchObject([{ verdict: 'met' }]);
});
