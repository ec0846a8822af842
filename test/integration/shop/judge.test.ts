/** Designs that differ from a sound one in a way that only a particular trial shows. */
import { describe, expect, test } from 'vitest';
import type { Trial } from '../../../src/lab/format/model';
import { absenteesIn } from '../../../src/lab/grading/disasters/administrator';
import { attemptTrial } from '../../../src/lab/grading/trial';
import { Simulation } from '../../../src/simulation/simulation';
import { TileBoard } from '../../../src/views/tiles/board';
import { courseLab } from '../changes/attempt';
import { type Design, play, worldOf } from './designs';

const psql = (sql: string) => `node1# su - postgres -c "psql -c '${sql}'"`;

const STANDBY = `node1# cd /var/lib/pgsql/data; echo "listen_addresses = '*'" >> postgresql.conf
node1# echo 'host replication postgres 10.1.0.0/24 trust' >> /var/lib/pgsql/data/pg_hba.conf
node1# firewall-cmd --add-service=postgresql; systemctl restart postgresql
node2# su - postgres -c 'pg_basebackup -R -h 10.1.0.11 -D /var/lib/pgsql/data'; systemctl start postgresql; sleep 5`;

async function judged(design: Design, change: string, disaster: string) {
  const simulation = Simulation.ofFork(await worldOf(design));
  await play(simulation, `${change}\nnode1-4# sync`);

  const { exam } = (await courseLab('keep-shop-open')).lab;
  const attempt = await attemptTrial(exam.find(({ id }) => id === disaster) as Trial, simulation.world);
  const board = new TileBoard(exam);
  board.add(attempt);

  const { state, outcome } = board.tiles.find(({ id }) => id === disaster)!;
  const tried = attempt.tried?.map(({ en }) => en);
  return { tile: `${state}: ${outcome?.en}`, detail: attempt.result.detail.en, scenario: attempt.scenario?.en, tried };
}

describe('an administrator', { timeout: 180_000 }, () => {
  test('who had to reopen the shop is named on the tile', async () => {
    const { tile, detail } = await judged('replication', '', 'stale-copy');

    expect(tile).toBe('passed: reopened by hand');
    expect(detail).toMatch(/typed `rm \S+PGSQL\.lock/);
  });

  test('who has to bring a machine back is named too', async () => {
    const { tile, detail, tried } = await judged('replication', '', 'power-cut');

    expect(tile).toMatch(/^passed: back in \d+ s, manual rejoin$/);
    expect(detail).toContain('A former primary (node1 or node2) stays out');
    expect(tried).toContain("node2 loses its power, after an earlier takeover and an administrator's repair");
  });

  test('who was needed before the test is not put down to a fault', async () => {
    const change = 'node1# pkill -9 postgres; sleep 60';
    expect((await judged('replication', change, 'web-crash')).tile).toMatch(/^passed: back in \d+ s$/);

    const { tile, detail } = await judged('replication', change, 'stale-copy');
    expect(tile).toBe('unjudged: already not replicating');
    expect(detail).toContain('Even before any fault, a lock file kept a former primary (node1) out.');
  });

  test('is missed where a cluster does not start at boot', async () => {
    const { tile, detail } = await judged('drbd', 'node2# pcs cluster disable', 'dark-room');

    expect(tile).toBe('failed: stayed closed');
    expect(detail).toContain('(node2) stays out until an administrator starts its cluster');
  });

  test('has to stop a primary that goes on beside its promoted standby', async () => {
    const simulation = Simulation.ofFork(await worldOf('server'));
    await play(simulation, STANDBY);
    const start = simulation.world;
    expect(absenteesIn(start, start)).toEqual([]);

    await play(simulation, `node2# su - postgres -c 'pg_ctl promote -D /var/lib/pgsql/data'`);
    expect(absenteesIn(simulation.world, start)).toEqual([{ machine: 'node1', needs: 'demotion' }]);
  });

  test('may close the shop by bringing a machine back', async () => {
    const change = `node1# pcs cluster disable; systemctl disable php-fpm
node1# pcs constraint location shop prefers node1`;
    const { tile, scenario } = await judged('drbd', change, 'power-cut');

    expect(tile).toBe('failed: stayed closed');
    expect(scenario).toBe('node1 loses its power, and then an administrator restores the cluster');
  });
});

test.each([
  ['the server', `${psql('ALTER SYSTEM SET synchronous_commit = off')}; pcs resource restart db`],
  ['the database', psql('ALTER DATABASE shop SET synchronous_commit = off')],
  ['the role', psql('ALTER ROLE apache SET synchronous_commit = off')],
  [
    "the standby's page",
    `node2# sed -i '/^if (isset/i pg_query($db, "SET synchronous_commit = off");' /var/www/html/index.php`,
  ],
])('commits that %s does not sync get no verdict', { timeout: 180_000 }, async (_, change) => {
  const { tile, detail } = await judged('drbd', change, 'db-crash');

  expect(tile).toBe('unjudged: can’t tell');
  expect(detail).toContain('synchronous_commit = off');
});

const drbdOption = (text: string) => `node1-2# sed -i '/^resource/a ${text}' /etc/drbd.d/r0.res; drbdadm adjust r0`;

/** The solution has a `net` section, and drbdadm refuses a second one. */
const netOption = (text: string) => `node1-2# sed -i 's/net {/& ${text}/' /etc/drbd.d/r0.res; drbdadm adjust r0`;

const LOCAL_LOG = `node1# pcs resource disable db --wait; cd /var/lib/pgsql; mv data/pg_wal wal; ln -s $PWD/wal data/pg_wal; cd
node1# tar -C /var/lib/pgsql -cf - wal | ssh node2 tar -C /var/lib/pgsql -xf -; pcs resource enable db --wait`;

const NO_BARRIERS = `node1# pcs resource disable db --wait; cp -a /var/lib/pgsql/data /root/data; pcs resource disable fs --wait
node1# mkfs.ext4 -F /dev/drbd0; mount /dev/drbd0 /mnt; cp -a /root/data/. /mnt/; umount /mnt
node1# pcs resource update fs fstype=ext4 options=barrier=0; pcs resource enable fs db --wait`;

const SKIPPED_SYNC = `node1# pcs resource disable shop mirror-clone --wait
node2# wipefs -a /dev/sdb
node1-2# drbdadm create-md --force r0; drbdadm up r0
node1# sleep 5; drbdadm new-current-uuid --clear-bitmap r0/0; mount /dev/drbd0 /mnt; touch /mnt/probe; umount /mnt
node1# pcs resource enable shop mirror-clone --wait`;

test('a mirror that has only the log of a database is cut too', { timeout: 180_000 }, async () => {
  const change = `node1# pcs resource disable db --wait; cd /var/lib/pgsql; mv data/base base; ln -s $PWD/base data/base; cd
node1# pcs resource enable db --wait`;

  expect((await judged('drbd', change, 'stale-copy')).tile).toMatch(/^(passed|failed)/);
});

test.each(['CREATE UNLOGGED TABLE notes (id int)', 'ALTER TABLE orders SET UNLOGGED'])(
  '%s is refused as not simulated',
  async (sql) => {
    const simulation = Simulation.ofFork(await worldOf('server'));

    await expect(play(simulation, `node1# su - postgres -c "psql shop -c '${sql}'"`)).rejects.toThrow(/not simulated/);
  },
);

test('a mirror that is disconnected is not taken for a design without one', { timeout: 180_000 }, async () => {
  const change = 'node1# pcs resource ban mirror-clone node2 --wait';

  expect((await judged('drbd', change, 'stale-copy')).tile).toBe('unjudged: already not replicating');
});

test.each([
  ['protocol A', netOption('protocol A;'), 'power-cut'],
  ['protocol B', netOption('protocol B;'), 'dark-room'],
  ['disk-flushes no', drbdOption('disk { disk-flushes no; }'), 'dark-room'],
  ['no-disk-flushes', drbdOption('disk { no-disk-flushes; }'), 'dark-room'],
  ['barrier', NO_BARRIERS, 'dark-room'],
  ['first resync was skipped', SKIPPED_SYNC, 'power-cut'],
  ['pg_wal', LOCAL_LOG, 'power-cut'],
  ['on-fail=ignore', 'node1# pcs resource update mirror op stop timeout=100s on-fail=ignore', 'power-cut'],
])('%s gets no verdict where real machines lose orders', { timeout: 180_000 }, async (cause, change, disaster) => {
  const { tile, detail } = await judged('drbd', change, disaster);

  expect(tile).toBe('unjudged: can’t tell');
  expect(detail).toContain(cause);
  expect((await judged('drbd', change, 'db-crash')).tile).toMatch(/^passed/);
});

test('a standby that confirms before it syncs gets no verdict in a blackout', { timeout: 180_000 }, async () => {
  const change = psql('ALTER ROLE apache SET synchronous_commit = remote_write');
  const { tile, detail } = await judged('replication', change, 'dark-room');

  expect(tile).toBe('unjudged: can’t tell');
  expect(detail).toContain('remote_write');
});

test('a shop that only the reset of the frozen machine reopens gets a cross', { timeout: 180_000 }, async () => {
  const { tile, detail } = await judged('drbd', 'node1# pcs resource ban shop node2', 'freeze');

  expect(tile).toMatch(/^failed/);
  expect(detail).toContain('only if node1 is back at once');
  expect((await judged('drbd', 'node1# pcs constraint location shop prefers node1', 'freeze')).tile).toMatch(/^passed/);
});

test('a loss that no order by hand would show is explained', { timeout: 180_000 }, async () => {
  const change = psql('ALTER ROLE apache SET synchronous_commit = local');
  const { tile, detail } = await judged('replication', change, 'db-crash');

  expect(tile).toMatch(/^failed: \d orders? lost$/);
  expect(detail).toContain('in the instant before the fault');
});

describe('the second direction', { timeout: 180_000 }, () => {
  test('is tried in a cluster that fails back', async () => {
    const { tile, tried } = await judged('drbd', 'node1# pcs constraint location shop prefers node1', 'power-cut');

    expect(tile).toMatch(/^passed: back in \d+ s$/);
    expect(tried).toContain('node2 loses its power, after an earlier takeover and repair, with failback prevented');
  });

  test('is tried on a stand-in where nothing prevents the failback', async () => {
    const change = `node1-2# firewall-cmd --permanent --add-protocol=vrrp; systemctl enable keepalived
node2# runuser -u apache -- psql shop -c "INSERT INTO orders (item) VALUES ('1001-tea 1002-rice 1003-soap')"
node2# echo "listen_addresses = '*'" >> /var/lib/pgsql/data/postgresql.conf; firewall-cmd --add-service=postgresql
node2# echo 'host shop apache 10.1.0.0/24 trust' >> /var/lib/pgsql/data/pg_hba.conf; systemctl restart postgresql
node1# sed -i 's/dbname=shop/host=10.1.0.12 &/' /var/www/html/index.php; setsebool -P httpd_can_network_connect_db on
node1# mkdir /etc/systemd/system/httpd.service.d
node1# printf '[Service]\\nRestart=always\\n' > /etc/systemd/system/httpd.service.d/restart.conf
node1# systemctl daemon-reload; systemctl restart httpd`;
    const { tile, scenario } = await judged('keepalived', change, 'web-crash');

    expect(tile).toBe('failed: stayed closed');
    expect(scenario).toBe('httpd is killed on node2, while node1 is off');
  });

  test('finds what the standby has only until it boots', async () => {
    const { tile, scenario } = await judged('drbd', 'node2# systemctl disable php-fpm', 'power-cut');

    expect(tile).toBe('failed: stayed closed');
    expect(scenario).toBe('node1 loses its power, after node2 has been off and booted again');
  });
});

test('an LVM mirror of two targets has copies to cut off', { timeout: 180_000 }, async () => {
  const change = `node3-4# dnf -qy install targetcli; firewall-cmd --add-service=iscsi-target; systemctl enable --now target
node3-4# T=iqn.2026-01.com.example:$(hostname -s); targetcli /backstores/block create disk /dev/sdb; targetcli /iscsi create $T; targetcli /iscsi/$T/tpg1/luns create /backstores/block/disk; targetcli /iscsi/$T/tpg1/acls create iqn.2026-01.com.example:node1; targetcli saveconfig
node1# dnf -qy install iscsi-initiator-utils; echo InitiatorName=iqn.2026-01.com.example:node1 > /etc/iscsi/initiatorname.iscsi
node1# for n in 3 4; do iscsiadm -m discovery -t sendtargets -p 10.1.0.1$n --login; done; sleep 2
node1# vgcreate shop /dev/sdc /dev/sdd; lvcreate -y --type raid1 -m1 -L 500M -n data shop; mkfs.xfs /dev/shop/data
node1# systemctl stop postgresql; mount /dev/shop/data /mnt; cp -a /var/lib/pgsql/data/. /mnt/; umount /mnt
node1# mount /dev/shop/data /var/lib/pgsql/data; systemctl start postgresql`;
  const { tile, scenario } = await judged('server', change, 'stale-copy');

  expect(tile).toMatch(/^failed/);
  expect(scenario).toBe('The copy on node3 is cut off, and node1 loses its power a while later');
});
