import { describe, expect, test } from 'vitest';
import { fencingCommand } from '../../../src/analysis/causes/replicas';
import { type Baseline, baselineOf } from '../../../src/analysis/stress/baseline';
import { regressions } from '../../../src/analysis/stress/compare';
import { limitsOf } from '../../../src/analysis/stress/limits';
import { playScenario } from '../../../src/analysis/stress/play';
import { scenariosOf } from '../../../src/analysis/stress/scenarios';
import { tryTakeover } from '../../../src/analysis/stress/takeover';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { mustRun } from '../../../src/lab/worlds/san';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import { resultOf } from '../stress-runs';

/** Lines of `node1# command`, where `node1,node2#` types on both. */
async function cluster(start: string | Baseline, ...lines: string[]): Promise<Baseline> {
  const simulation = Simulation.ofFork(typeof start === 'string' ? await startWorld(`after-${start}`, 1) : start.world);
  for (const line of lines) {
    const [, machines = '', command = ''] = /^(\S+)# (.*)$/s.exec(line) ?? [];
    for (const machine of machines.split(',')) await mustRun(simulation, machine, command);
  }
  return baselineOf(simulation.world);
}

async function play(baseline: Baseline, id: string) {
  const scenario = scenariosOf(baseline).find((each) => each.id === id);
  if (!scenario) throw new Error(`no scenario ${id}`);
  const played = await playScenario(baseline, scenario);
  expect(played.skip).toBeUndefined();
  return played;
}

const symptoms = async (baseline: Baseline, id = 'move:web:node2') => (await play(baseline, id)).symptoms;
const limits = (baseline: Baseline) =>
  limitsOf(baseline)
    .map(({ en }) => en)
    .join('\n');
const allow = (service: string) => `firewall-cmd --permanent --add-service=${service}; firewall-cmd --reload`;

describe('taking over', () => {
  test('needs a node that is allowed, and on which a client is served', async () => {
    const trio = await cluster(
      'practice-trio',
      'node2# pcs constraint location web avoids node2',
      'node3# firewall-cmd --remove-service=http',
    );
    expect(await tryTakeover(trio, 'web', 'node2')).toMatchObject({ outcome: 'forbidden' });
    expect(await tryTakeover(trio, 'web', 'node3')).toMatchObject({ symptoms: [{ kind: 'unreachable' }] });
    expect(await tryTakeover(trio, 'web', 'node1')).toMatchObject({ outcome: 'served' });
  });

  test('is tried after a scenario', async () => {
    const { fork } = await play(await cluster('practice-trio'), 'power-off:node1');
    const trials = await Promise.all(
      ['node1', 'node2', 'node3'].map((node) => tryTakeover(fork.asBaseline(), 'web', node)),
    );
    expect(trials.map(({ outcome }) => outcome)).toEqual(['offline', 'served', 'served']);
  });
});

test('a ping does not stand in for a disabled web server', async () => {
  const trio = await cluster('practice-trio', 'node1# pcs resource disable website');
  expect(trio.observation.addresses).toMatchObject([{ isUp: false, problem: { port: 80, how: 'refused' } }]);
  expect(await symptoms(trio, 'baseline')).toMatchObject([{ kind: 'unreachable', port: 80 }]);
  expect((await tryTakeover(trio, 'web', 'node1')).outcome).toBe('not-served');
});

test('a read-only mount confirms no write, and the report says so', async () => {
  const san = await cluster('practice-san', 'node1# pcs resource update fs options=ro --wait');
  expect(await symptoms(san)).toEqual([]);
  expect(limits(san)).toContain('Writes to /var/www/html could not be tried (Read-only file system)');
});

describe('a database', () => {
  test('on local disks loses its rows, which takes a login to see', async () => {
    const pair = await cluster(
      'practice-pair',
      `node1,node2# dnf -y install mysql-server; ${allow('mysql')}`,
      'node1# pcs resource create db systemd:mysqld --group web --wait',
    );
    const lost = [{ kind: 'lost-writes', directory: '/var/lib/mysql' }];
    expect(await symptoms(pair)).toMatchObject(lost);
    expect(limits(pair)).not.toContain('/var/lib/mysql');
    expect(await symptoms(await baselineOf(pair.world, { disksOnly: true }))).toEqual([]);

    const secured = await cluster(pair, 'node1# mysqladmin password secret');
    expect(limits(secured)).toMatch(/\/var\/lib\/mysql were not tried.*Access denied/);
    const known = await cluster(secured, `node1# printf '[client]\\npassword=secret\\n' > /root/.my.cnf`);
    expect(await symptoms(known)).toMatchObject(lost);
  });

  test('that listens only locally is used through its socket', RELEASE_ONLY, async () => {
    const pair = await cluster(
      'practice-pair',
      'node1,node2# dnf -y install postgresql-server; postgresql-setup --initdb',
      'node1# pcs resource create db systemd:postgresql --group web --wait',
    );
    expect(await symptoms(pair)).toMatchObject([{ kind: 'lost-writes', directory: '/var/lib/pgsql/data' }]);
    expect(limits(pair)).toContain('used only its local socket');
  });

  test('on a shared disk keeps its rows, but must take writes on every node', RELEASE_ONLY, async () => {
    const san = await cluster(
      'practice-san',
      `node1,node2,node3# dnf -y install mariadb-server; ${allow('mysql')}`,
      'node1# pcs resource delete website; pcs resource update fs directory=/var/lib/mysql --wait',
      'node1# rm -f /var/lib/mysql/*; chown mysql: /var/lib/mysql; mysql_install_db --user=mysql; restorecon -R /var/lib/mysql',
      'node1# pcs resource create db systemd:mariadb --group web --wait',
      `node3# printf '[mysqld]\\nread-only=1\\n' > /etc/my.cnf.d/replica.cnf`,
    );
    expect(await symptoms(san)).toEqual([]);
    expect(await symptoms(san, 'move:web:node3')).toMatchObject([
      { kind: 'session-broken', error: expect.stringContaining('read-only') },
    ]);
  });
});

describe('an NFS mount', () => {
  const nfs = (options: string, place: string, ...more: string[]) =>
    cluster(
      'practice-san',
      `node1,node2,node3# dnf -y install nfs-utils; ${allow('nfs')}`,
      'node1# pcs resource delete website; pcs resource update fs directory=/srv --wait; mkdir /srv/export; chown 1000 /srv/export; sync',
      'node1# pcs resource create nfsd nfsserver nfs_shared_infodir=/srv/info --group web --after fs',
      `node1# pcs resource create export exportfs clientspec=192.168.90.0/24 options=${options} directory=/srv/export fsid=0 --group web --${place} vip`,
      ...more,
    );

  test('goes stale if the address outlasts the export', async () => {
    expect(await symptoms(await nfs('rw,sync', 'after'))).toMatchObject([{ error: 'Stale file handle' }]);
  });

  test('survives if the address comes last', RELEASE_ONLY, async () => {
    const sound = await nfs('rw,sync', 'before');
    expect(limits(sound)).not.toContain('/srv');
    for (const id of ['move:web:node2', 'power-off:node1', 'kill:export'])
      expect(await symptoms(sound, id)).toEqual([]);
  });

  test.each([
    ['hard', []],
    ['soft,timeo=10,retrans=1', [{ kind: 'session-broken', directory: 'node4:/mnt', error: 'Input/output error' }]],
  ])('that someone made with %s is a client too', RELEASE_ONLY, async (options, expected) => {
    const mount = `node4# sleep 30; dnf -y install nfs-utils; mount -o ${options} 192.168.90.200:/ /mnt`;
    expect(await symptoms(await nfs('rw,sync', 'before', mount), 'power-off:node1')).toMatchObject(expected);
  });

  test('loses what an async export has confirmed', RELEASE_ONLY, async () => {
    expect(await symptoms(await nfs('rw,async', 'before'), 'power-off:node1')).toMatchObject([
      { kind: 'lost-writes', directory: '/srv/export' },
    ]);
  });
});

test('a ban at weekends shows in a failover on Saturday', async () => {
  const pair = await cluster(
    'practice-pair',
    "node1# pcs constraint location web rule score=-INFINITY '#uname' eq node2 and date-spec weekdays=6-7",
  );
  const saturday = 'rule-time:2023-05-13T00:00:00Z';
  expect(await symptoms(pair, saturday)).toEqual([]);
  expect(await symptoms(pair, `${saturday}+power-off:node1`)).toMatchObject([{ kind: 'not-recovered' }]);
});

test('an outage that ends when the survivor gets its link back depends on that link', RELEASE_ONLY, async () => {
  const pair = await cluster(
    'sbd-pair',
    'node1# pcs stonith sbd device setup device=/dev/vdc watchdog-timeout=10 msgwait-timeout=20 --force',
    'node1# pcs stonith sbd enable device=/dev/vdc SBD_WATCHDOG_TIMEOUT=10 SBD_DELAY_START=60',
    'node1# pcs cluster stop --all; pcs cluster start --all --wait=240',
    "node1# pcs stonith create disk fence_sbd devices=/dev/vdc pcmk_delay_base='node1:10s;node2:0s'",
    'node1# pcs property set stonith-enabled=true stonith-timeout=90',
  );
  const { symptoms: found, singlePoints } = await play(pair, 'isolate:node1');
  expect([found, singlePoints]).toMatchObject([[], [{ kind: 'uplink', machine: 'node1' }]]);
  const banned = await cluster(pair, 'node1# pcs resource ban web node1');
  expect(await symptoms(banned, 'isolate:node1')).toContainEqual({ kind: 'not-recovered', service: 'web' });
});

test('a mirror with protocol A loses a write that it has not sent yet', RELEASE_ONLY, async () => {
  const setting = "sed -i '0,/{/s//{ net { protocol A; }/' /etc/drbd.d/r0.res; drbdadm adjust r0";
  const mirror = await cluster('mirror-service', `node1,node2# ${setting}`, 'node1# sleep 30');
  expect(await symptoms(mirror, 'unsent-write:node1')).toMatchObject([{ kind: 'lost-writes' }]);
});

describe("a mirror on corosync's network whose port is blocked", RELEASE_ONLY, () => {
  const BLOCKED = 'replication:node1+power-off:node1';

  test('loses confirmed writes unless it has a fencing policy', async () => {
    const mirror = await cluster('mirror-service');
    expect(await symptoms(mirror, BLOCKED)).toMatchObject([{ kind: 'lost-writes' }]);

    const cure = fencingCommand(Object.values(mirror.world.machines).filter(({ drbd }) => drbd));
    expect(await symptoms(await cluster(mirror, `node1,node2# ${cure}`), BLOCKED)).toEqual([]);
  });

  test('is not judged if the port cannot be blocked', async () => {
    const { world } = await cluster('mirror-service', 'node1# rm $(command -v iptables)');
    expect(await resultOf(world, BLOCKED)).toMatchObject({ verdict: 'unjudged', findings: [] });
  });

  test('excuses no loss of writes in a repair that leaves the port blocked', async () => {
    const healthy = await cluster('mirror-service');
    const block = 'iptables -I INPUT -p tcp --dport 7788 -j DROP; iptables -I OUTPUT -p tcp --dport 7788 -j DROP';
    const { world } = await cluster(healthy, `node1# ${block}; sleep 20`);
    const worse: string[] = [];
    for await (const { result } of regressions(healthy.world, world, { review: false })) {
      worse.push(result?.id ?? '');
      if (result?.faults[0]?.kind === 'power-off') break;
    }
    expect(worse).toContain('power-off:node1');
  });
});

test('a stale address is named beside a cluster that is not enabled at boot', RELEASE_ONLY, async () => {
  const { world } = await cluster('practice-pair', "node2# sed -i 's/^192.168.90.110/192.168.90.111/' /etc/hosts");
  const [finding] = (await resultOf(world, 'cold-restart')).findings;
  const proved = finding?.causes.flatMap(({ kind, proof }) => (proof ? kind : []));
  expect(proved?.sort()).toEqual(['not-enabled', 'wrong-address']);
});
