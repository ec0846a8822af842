import { describe, expect, test } from 'vitest';
import { baselineOf } from '../../../src/analysis/stress/baseline';
import { unprotectedDependencies } from '../../../src/analysis/stress/dependencies';
import type { ScenarioResult } from '../../../src/analysis/stress/run';
import { summarize } from '../../../src/analysis/stress/summary';
import { runOnWorkers } from '../../../src/engine/stress/pool';
import { answerStress } from '../../../src/engine/stress/worker';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { reportText } from '../../../src/library/stress-report';
import type { World } from '../../../src/world/world';
import { after, causesIn, observedResultOf, resultOf, resultsOf } from '../stress-runs';

function once(build: () => Promise<World>): () => Promise<World> {
  let world: Promise<World> | undefined;
  return () => (world ??= build());
}

const names = (count: number) => Array.from({ length: count }, (_, at) => `node${at + 1}`);
const VIRSH = 'fence_virsh ip=192.168.122.1 username=root password=centos';
const hostMap = (...pairs: string[]) =>
  `'pcmk_host_map=${pairs.map((pair) => pair.replace(':', '.example.com:')).join(';')}'`;

function cluster(count: number): string[] {
  const nodes = names(count)
    .map((name) => `${name}.example.com`)
    .join(' ');
  return [
    `${names(count)}# dnf -y install fence-agents-virsh`,
    `node1# pcs host auth -u hacluster -p centos ${nodes}; pcs cluster setup lab ${nodes} --enable --start --wait=120`,
    `node1# pcs stonith create kvm ${VIRSH} ${hostMap(...names(count).map((name) => `${name}:${name}`))} --wait`,
  ];
}

const DUMMY = 'node1# pcs resource create app ocf:pacemaker:Dummy --wait';
const onNode1 = (id: string) =>
  `node1# pcs constraint location ${id} prefers node1.example.com=50; crm_resource --wait`;

/** Three nodes with a web site on a shared disk, running on node1. node4 is the iSCSI target. */
const trio = once(() =>
  after(
    startWorld('san', 1),
    ...cluster(3),
    `${names(3)}# dnf -y install httpd; firewall-cmd --permanent --add-service=http; firewall-cmd --reload`,
    'node1# mkfs.xfs /dev/sdb; mkfs.xfs /dev/sdc',
    'node1# pcs resource create data Filesystem device=/dev/sdb directory=/srv fstype=xfs --group site',
    'node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group site',
    'node1# pcs resource create web systemd:httpd op monitor interval=10s --group site',
    onNode1('site'),
  ),
);

/** Two nodes, of which node1 wins a fence race. */
const duo = once(() =>
  after(
    startWorld('qdevice', 1),
    ...cluster(2),
    "node1# pcs stonith update kvm 'pcmk_delay_base=node1.example.com:10s;node2.example.com:0s'",
    DUMMY,
    onNode1('app'),
  ),
);

const withQuorumDevice = once(() =>
  after(
    duo(),
    'qdevice# dnf -y --enablerepo=highavailability install corosync-qnetd; pcs qdevice setup model net --enable --start',
    'node1,node2# dnf -y --enablerepo=highavailability install corosync-qdevice',
    'node1# pcs host auth -u hacluster -p centos qdevice.example.com',
    'node1# pcs quorum device add model net host=qdevice.example.com algorithm=ffsplit',
  ),
);

const quartet = once(() => after(startWorld('ready', 1), ...cluster(4), DUMMY));

async function allResults(world: World): Promise<Map<string, ScenarioResult>> {
  const results = new Map<string, ScenarioResult>();
  const finished = (result: ScenarioResult) => results.set(result.id, result);
  await runOnWorkers([answerStress], world, {}, { planned: () => {}, finished });
  return results;
}

const findingsIn = (results: Map<string, ScenarioResult>) =>
  [...results.values()].flatMap(({ id, findings }) => findings.map(({ text }) => `${id}: ${text.en}`));

describe('sound clusters have no finding', () => {
  test('three nodes with a shared disk', RELEASE_ONLY, async () => {
    const results = await allResults(await trio());
    expect(findingsIn(results)).toEqual([]);
    expect([...results.values()].filter(({ verdict }) => verdict === 'skipped').map(({ id }) => id)).toEqual([]);
  });

  test('three nodes with a shared disk, when a machine fails', async () => {
    const results = await resultsOf(await trio(), 'power-off:node1', 'power-off:node3', 'storage-server:node4');
    expect(findingsIn(results)).toEqual([]);
    expect(results.get('power-off:node1')).toMatchObject({
      fenced: ['node1'],
      outages: [{ service: 'site', recovered: true }],
    });
    expect(results.get('power-off:node1')?.outages[0]?.ms).toBeGreaterThan(3000);
    expect(results.get('power-off:node3')).toMatchObject({ fenced: ['node3'], outages: [] });
    expect(results.get('storage-server:node4')).toMatchObject({
      verdict: 'single-point',
      singlePoints: [{ kind: 'storage-server', machine: 'node4' }],
    });
  });

  test('two nodes with a fencing delay', async () => {
    const results = await allResults(await duo());
    expect(findingsIn(results)).toEqual([]);
    expect(results.get('split:node1|node2')).toMatchObject({ fenced: ['node2'], outages: [] });
  });

  test('two nodes with a quorum device', RELEASE_ONLY, async () => {
    expect(findingsIn(await allResults(await withQuorumDevice()))).toEqual([]);
  });

  test('two nodes with a quorum device, when it or a node fails', async () => {
    const results = await resultsOf(await withQuorumDevice(), 'quorum-device:qdevice', 'power-off:node1');
    expect(findingsIn(results)).toEqual([]);
    expect(results.get('quorum-device:qdevice')).toMatchObject({ verdict: 'passed', outages: [] });
  });
});

const SPLIT = 'split:node1|node2,node3';

/** The weakness, the cluster, the command that plants it, the scenario, and the kinds of the finding and its cause. */
const WEAKNESSES: readonly (readonly [string, () => Promise<World>, string | string[], string, string, string])[] = [
  [
    'fencing is off',
    trio,
    'node1# pcs property set stonith-enabled=false',
    'freeze:node1',
    'not-fenced',
    'fencing-disabled',
  ],
  [
    'a wrong fence password',
    trio,
    'node1# pcs stonith update kvm password=wrong',
    'power-off:node1',
    'not-recovered',
    'device-login',
  ],
  [
    'a node missing from the host map',
    trio,
    `node1# pcs stonith update kvm ${hostMap('node1:node1', 'node2:node2')}`,
    'power-off:node3',
    'not-fenced',
    'node-not-covered',
  ],
  [
    'a plug that does not exist',
    trio,
    `node1# pcs stonith update kvm ${hostMap('node1:node1', 'node2:nod2', 'node3:node3')}`,
    'freeze:node2',
    'not-fenced',
    'unknown-plug',
  ],
  [
    'crossed plugs',
    trio,
    `node1# pcs stonith update kvm ${hostMap('node1:node1', 'node2:node3', 'node3:node2')}`,
    'freeze:node2',
    'wrong-machine-fenced',
    'wrong-machine',
  ],
  [
    'a disabled fence device',
    trio,
    'node1# pcs stonith disable kvm',
    'power-off:node2',
    'not-fenced',
    'fence-device-disabled',
  ],
  [
    'no fencing delay',
    duo,
    'node1# pcs stonith update kvm pcmk_delay_base=',
    'split:node1|node2',
    'fence-race',
    'simultaneous-fencing',
  ],
  [
    'the same delay on both sides',
    duo,
    'node1# pcs stonith update kvm pcmk_delay_base=5s',
    'split:node1|node2',
    'fence-race',
    'simultaneous-fencing',
  ],
  [
    'two nodes that do not wait for each other',
    duo,
    'node1# pcs cluster stop --all; pcs quorum update wait_for_all=0; pcs cluster start --all --wait',
    'split:node1|node2',
    'fence-loop',
    'no-wait-for-all',
  ],
  [
    'quorum is ignored',
    trio,
    'node1# pcs property set stonith-enabled=false no-quorum-policy=ignore',
    SPLIT,
    'active-twice',
    'quorum-ignored',
  ],
  [
    'two nodes without fencing',
    duo,
    'node1# pcs property set stonith-enabled=false',
    'split:node1|node2',
    'active-twice',
    'fencing-disabled',
  ],
  ['four nodes without a tie-breaker', quartet, [], 'split:node1,node2|node3,node4', 'not-recovered', 'even-split'],
  [
    'a blocked quorum device',
    withQuorumDevice,
    'qdevice# firewall-cmd --panic-on',
    'power-off:node1',
    'not-recovered',
    'no-quorum',
  ],
  [
    'a cluster that is not enabled',
    duo,
    'node1# pcs cluster disable --all',
    'cold-restart',
    'not-recovered',
    'not-enabled',
  ],
  [
    'a forgotten move',
    duo,
    'node1# pcs resource ban app node2.example.com',
    'power-off:node1',
    'not-recovered',
    'leftover-ban',
  ],
  [
    'a forgotten standby',
    duo,
    'node1# pcs node standby node2.example.com',
    'power-off:node1',
    'not-recovered',
    'standby',
  ],
  ['an unmanaged resource', duo, 'node1# pcs resource unmanage app', 'kill:app', 'not-recovered', 'unmanaged'],
  ['no monitor', duo, 'node1# pcs resource op remove app monitor', 'kill:app', 'not-recovered', 'no-monitor'],
  [
    'a monitor once an hour',
    duo,
    'node1# pcs resource update app op monitor interval=1h',
    'kill:app',
    'not-recovered',
    'rare-monitor',
  ],
  [
    'an old fail count',
    duo,
    [
      'node1# mkdir /run/app',
      'node1# pcs resource update app state=/run/app/state --wait',
      'node1# pcs node standby; sleep 10; pcs node unstandby; sleep 10',
      'node2# mkdir /run/app',
    ],
    'power-off:node1',
    'not-recovered',
    'fail-count',
  ],
  [
    'a package missing on one node',
    trio,
    'node2# dnf -y remove httpd',
    'move:site:node2',
    'cannot-start',
    'software-missing',
  ],
  [
    'a disk missing on one node',
    trio,
    'node3# iscsiadm -m node --logout',
    'move:site:node3',
    'cannot-start',
    'no-device',
  ],
  [
    'a closed port on one node',
    trio,
    'node2# firewall-cmd --remove-service=http',
    'move:site:node2',
    'unreachable',
    'port-closed',
  ],
  [
    'an address that is not colocated',
    trio,
    ['node1# pcs resource group remove site vip', onNode1('vip')],
    'move:site:node2',
    'unreachable',
    'unprotected-dependency',
  ],
  [
    'another disk under the same name',
    trio,
    [
      'node1# ln -s /dev/sdb /root/disk',
      'node2,node3# ln -s /dev/sdc /root/disk',
      'node1# pcs resource update data device=/root/disk --wait',
    ],
    'move:site:node2',
    'lost-writes',
    'different-disks',
  ],
  [
    'a timeout with no room for a slow start',
    duo,
    'node1# pcs resource update app op start timeout=5s',
    'slow-start:app:node2',
    'cannot-start',
    'short-timeout',
  ],
  [
    'a port that is open only until the next boot',
    trio,
    'node3# firewall-cmd --permanent --remove-service=http',
    'reboot:node3',
    'unreachable',
    'firewall-not-permanent',
  ],
  [
    'a closed port behind a node that is not enabled',
    trio,
    'node3# pcs cluster disable; firewall-cmd --permanent --remove-service=http',
    'reboot:node3',
    'unreachable',
    'firewall-not-permanent',
  ],
  [
    'a node that is not enabled',
    trio,
    'node3# pcs cluster disable',
    'reboot:node3',
    'not-rejoined',
    'cluster-partly-enabled',
  ],
  [
    'pages that only one node has',
    () => startWorld('after-practice-trio', 1),
    'node2# rm /var/www/html/index.html',
    'move:web:node2',
    'wrong-answer',
    'local-content',
  ],
  [
    'a mistyped device',
    trio,
    'node1# pcs resource update data device=/dev/sdx',
    'baseline',
    'not-running',
    'no-device',
  ],
];

test.each(WEAKNESSES)('finds %s', async (_, sound, planting, scenario, finding, cause) => {
  const { verdict, findings } = await resultOf(await after(sound(), ...[planting].flat()), scenario);
  const found = findings.map(({ kind, causes }) => `${kind}: ${causes.map((each) => each.kind).join(', ')}`);
  expect(found.join('\n')).toMatch(new RegExp(`^${finding}: (.*, )?${cause}(,|$)`, 'm'));
  expect(verdict).toBe('failed');
});

const BAN = 'node1# pcs resource ban app node2.example.com';

test('a weakness whose cure does not help is not the cause', async () => {
  const world = after(duo(), BAN, 'node1# pcs resource op remove app monitor');
  expect(await causesIn(world, 'power-off:node1')).toMatchObject([
    { kind: 'leftover-ban', proof: { isReplay: true, isJoint: false } },
  ]);
  expect(await causesIn(world, 'kill:app')).toMatchObject([{ kind: 'no-monitor' }]);
});

// biome-ignore format: a table
test.each([
  ['access-differs', 'move:web:node2', 'chmod 644 /var/www/html/index.html', ['node2# chmod 600 /var/www/html/index.html']],
  ['access-differs', 'move:web:node2', 'chmod 755 /var/www/html', ['node2# chmod 700 /var/www/html']],
  ['attribute-not-maintained', 'reboot:node2', 'pcs node attribute node2 ready=1', [
    'node1,node2# attrd_updater -n ready -U 1',
    'node1# pcs constraint location web rule score=-INFINITY not_defined ready',
  ]],
  ['directory-lost', 'reboot:node2', 'mkdir -p /run/logs', [
    'node1,node2# mkdir /run/logs; echo ErrorLog /run/logs/errors >> /etc/httpd/conf/httpd.conf',
    'node1# pcs resource restart website',
  ]],
])('%s is proved in %s by the cure %s', async (kind, scenario, cure, lines) => {
  const world = after(startWorld('after-practice-pair', 1), 'node1# pcs cluster enable --all', ...lines);
  const causes = await causesIn(world, scenario);
  expect(causes).toMatchObject([{ kind, proof: { isReplay: true } }]);
  expect(causes?.[0]?.commands?.at(-1)?.text).toContain(cure);
});

test('two causes at once are both named', async () => {
  const causes = await causesIn(after(duo(), BAN, 'node1# pcs node standby node2.example.com'), 'power-off:node1');
  expect(causes?.map(({ kind, proof }) => [kind, proof?.isJoint]).sort()).toEqual([
    ['leftover-ban', true],
    ['standby', true],
  ]);
});

test('a pass says if the test had to switch a node on', async () => {
  const id = 'second-fault:node1:recovery';
  const staysOff = await after(duo(), 'node1# pcs stonith update kvm pcmk_reboot_action=off');

  const helped = await observedResultOf(staysOff, id);

  expect(helped.findings).toEqual([]);
  expect(helped).toMatchObject({ verdict: 'passed', switchedOn: ['node1'] });
  expect(reportText([helped], summarize([helped]), 'en', false)).toMatch(
    /test itself switched on.*node1 switched on by hand/s,
  );
  expect((await observedResultOf(await duo(), id)).switchedOn).toBeUndefined();
});

test('the cause is unknown if no cure helps', async () => {
  const world = after(duo(), 'node1# pcs property set stonith-max-attempts=1; pcs resource op remove app monitor');
  expect(await causesIn(world, 'second-fault:node1:fencing')).toEqual([]);
});

test('a cure that leaves another weakness in its place is not offered', async () => {
  const world = after(duo(), 'node1# pcs property set stonith-enabled=false; pcs stonith delete kvm --force');
  const causes = await causesIn(world, 'review');
  expect(causes?.map(({ kind, commands, proof }) => [kind, commands, proof])).toEqual([
    ['fencing-disabled', undefined, undefined],
  ]);
});

test('a BMC that lost its power is not taken for a wrong address', async () => {
  expect(await causesIn(startWorld('after-rack', 1), 'power-off:node1')).toMatchObject([
    { kind: 'fence-device-lost', subject: 'bmc' },
  ]);
});

const PING = 'node1# pcs resource create gateway ocf:pacemaker:ping host_list=192.168.122.1 clone --wait';
const ON_ETH0 = 'node1# pcs resource update vip ip=192.168.122.200 --wait';

/** The weakness, the commands that plant it in `trio`, the scenario, and its finding. */
test.each<[string, string[], string, object]>([
  [
    'a unit that starts at boot',
    ['node3# systemctl enable httpd'],
    'reboot:node3',
    { kind: 'disturbed', service: 'site', machine: 'node3' },
  ],
  [
    'an attribute that a reboot clears',
    [
      `${names(3)}# attrd_updater -n ready -U 1`,
      'node1# pcs constraint location site rule score=-INFINITY not_defined ready',
    ],
    'reboot:node2',
    { kind: 'not-taken-over', service: 'site', machine: 'node2' },
  ],
  [
    'a web server whose failure fences its node',
    ['node1# pcs resource update web op monitor interval=10s on-fail=fence'],
    'kill:web',
    { kind: 'healthy-node-fenced', machine: 'node1' },
  ],
  [
    'a member that no client misses and no monitor watches',
    [`${DUMMY} --group site`, 'node1# pcs resource op remove app monitor'],
    'kill:app',
    { kind: 'not-recovered', service: 'site', resource: 'app' },
  ],
  [
    'a stale page on one node',
    ['node1,node3# echo shop > /var/www/html/index.html', 'node2# echo closed > /var/www/html/index.html'],
    'move:site:node2',
    { kind: 'wrong-answer', problem: { kind: 'other-content' } },
  ],
  ['a ping resource that no rule reads', [ON_ETH0, PING], 'uplink:node1:eth0', { kind: 'unreachable' }],
  [
    'a cluster that gives up after one failed fencing',
    ['node1# pcs property set stonith-max-attempts=1'],
    'second-fault:node1:fencing',
    { kind: 'not-fenced', machine: 'node1' },
  ],
  [
    'a resource on a mount that it is not tied to',
    ['node1# pcs resource create app ocf:pacemaker:Dummy state=/srv/app.state --wait'],
    'dependency',
    { kind: 'unprotected-dependency', user: 'app', provider: 'data', through: 'mount', lacks: ['colocation', 'order'] },
  ],
  [
    'a server that is bound to an address and starts before it',
    [
      `${names(3)}# sed -i 's/^Listen 80/Listen 192.168.90.200:80/' /etc/httpd/conf/httpd.conf`,
      'node1# pcs resource group remove site web; pcs constraint colocation add web with site; pcs resource restart web',
    ],
    'dependency',
    { kind: 'unprotected-dependency', user: 'web', provider: 'vip', through: 'address', lacks: ['order'] },
  ],
])('finds %s', async (_, planting, scenario, finding) => {
  const { findings } = await observedResultOf(await after(trio(), ...planting), scenario);
  expect(findings.map(({ kind }) => kind)).toContain((finding as { kind: string }).kind);
  expect(findings.find(({ kind }) => kind === (finding as { kind: string }).kind)).toMatchObject(finding);
});

test.each([
  ['app with site -INFINITY', []],
  ['site with app -INFINITY', []],
  ['app with site -100', [{ user: 'app', provider: 'data' }]],
])("after colocating %s, a path below another node's mount gives %j", async (colocation, findings) => {
  const world = await after(
    trio(),
    'node1# pcs resource create app ocf:pacemaker:Dummy state=/srv/app.state --disabled',
    `node1# pcs constraint location app avoids node1.example.com=50; pcs constraint colocation add ${colocation}`,
    'node1# pcs resource enable app --wait',
  );
  expect(unprotectedDependencies(await baselineOf(world))).toMatchObject(findings);
});

test('an uplink is a single point of failure until a rule reads what ping finds', async () => {
  const unwatched = await after(trio(), ON_ETH0);
  expect(await resultOf(unwatched, 'uplink:node1:eth0')).toMatchObject({ verdict: 'single-point', findings: [] });
  const rule = 'node1# pcs constraint location site rule score=-INFINITY not_defined pingd or pingd lt 1';
  expect(await resultOf(await after(unwatched, PING, rule), 'uplink:node1:eth0')).toMatchObject({
    verdict: 'passed',
    outages: [{ service: 'site', recovered: true }],
  });
});

test('a failure tells what was done, what the client saw, and what pcs status said', async () => {
  const world = await after(trio(), 'node2# firewall-cmd --remove-service=http');
  const { story, status } = await resultOf(world, 'move:site:node2');
  expect(story.at(0)).toMatchObject({ by: 'test', text: { en: 'site is forced onto node2' } });
  expect(story.at(-1)).toMatchObject({
    by: 'client',
    text: { en: 'A client gets no answer at 192.168.90.200:80 (No route to host).' },
  });
  expect(status?.text).toMatch(/web\s.*Started node2/);
});

test('two services that avoid each other are no weakness of a reboot', async () => {
  const world = await after(
    duo(),
    'node1# pcs resource create job ocf:pacemaker:Dummy; pcs constraint colocation add job with app -INFINITY',
  );
  expect((await resultOf(world, 'reboot:node2')).findings).toEqual([]);
});

test('a stop that outlasts its DC is followed by a new decision', async () => {
  const world = await after(
    startWorld('after-practice-trio', 1),
    'node1,node2,node3# dnf -y install nginx; firewall-cmd --permanent --add-port=8008/tcp; firewall-cmd --reload',
    "node1,node2,node3# echo 'pid /run/nginx.pid; events {} http { server { listen 8008; } }' > /etc/nginx/nginx.conf",
    'node1# pcs resource create vip2 IPaddr2 ip=192.168.90.201 cidr_netmask=24 --group api',
    'node1# pcs resource create ngx systemd:nginx op monitor interval=15s --group api',
    'node1# pcs constraint colocation add api with web -500; sleep 45',
  );
  expect((await resultOf(world, 'second-fault:node1:recovery')).findings).toEqual([]);
});

test('a promotable clone recovers from the death of its promoted instance', async () => {
  const world = await after(duo(), 'node1# pcs resource create db ocf:pacemaker:Stateful promotable');
  expect(await resultOf(world, 'kill:db')).toMatchObject({
    verdict: 'passed',
    outages: [{ service: 'db-clone', recovered: true }],
  });
});

test('a move that the constraints forbid is skipped', async () => {
  const world = await after(trio(), 'node1# pcs constraint location site avoids node3.example.com');
  expect(await resultOf(world, 'move:site:node3')).toMatchObject({ verdict: 'skipped', findings: [], outages: [] });
});

test('a pair of faults can be too much for a cluster that survives each', async () => {
  const { findings } = await resultOf(await withQuorumDevice(), 'power-off:node1+quorum-device:qdevice');
  expect(findings).toMatchObject([
    {
      kind: 'not-recovered',
      service: 'app',
      causes: expect.arrayContaining([expect.objectContaining({ kind: 'no-quorum' })]),
    },
  ]);
});

test('a world without a cluster has no scenario', async () => {
  expect((await allResults(await startWorld('ready', 1))).size).toBe(0);
});

const withRemote = once(() =>
  after(
    startWorld('ready', 1),
    ...cluster(2),
    `node1# pcs stonith update kvm pcmk_delay_base=node1.example.com:5s ${hostMap('node1:node1', 'node2:node2', 'node3:node3')}`,
    'node3# dnf -y --enablerepo=highavailability install pacemaker-remote',
    'node1# pcs host auth -u hacluster -p centos node3.example.com; pcs cluster node add-remote node3.example.com --wait',
    DUMMY,
    'node1# pcs resource defaults update resource-stickiness=0; pcs constraint location app prefers node3.example.com=50',
    'node1# crm_resource --wait',
  ),
);

test('a sound cluster with a remote node has no findings', RELEASE_ONLY, async () => {
  const results = await allResults(await withRemote());
  expect([...results.values()].filter(({ findings }) => findings.length > 0)).toEqual([]);
});

test('a remote node that loses its power is fenced, and its service recovers', async () => {
  expect(await resultOf(await withRemote(), 'power-off:node3')).toMatchObject({
    findings: [],
    fenced: ['node3'],
    outages: [{ service: 'app', recovered: true }],
  });
});

test('finds that a remote node has no fence device', async () => {
  const world = await after(withRemote(), `node1# pcs stonith update kvm ${hostMap('node1:node1', 'node2:node2')}`);
  expect((await resultOf(world, 'power-off:node3')).findings).toContainEqual(
    expect.objectContaining({ kind: 'not-fenced', causes: [expect.objectContaining({ kind: 'node-not-covered' })] }),
  );
});
