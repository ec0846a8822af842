/** The commands in the chapters' prose are played nowhere else. */
import { expect, test } from 'vitest';
import { loadChapter } from '../../../src/course/chapters';
import { built, failedDisasters, scriptOf } from './shop-designs';

async function proseOf(id: string): Promise<string> {
  const { text } = await loadChapter(id);
  return text.flatMap((block) => ('en' in block && !('diagram' in block) ? block.en : [])).join('\n');
}

/** The code span or block of a chapter that begins with some words. */
async function quoted(id: string, beginning: string): Promise<string> {
  const pieces = (await proseOf(id)).split(/`+/).map((piece) => piece.trim());
  return pieces.find((piece) => piece.startsWith(beginning)) ?? expect.unreachable(`${id} lacks ${beginning}`);
}

const onNode1 = (...lines: string[]) => lines.join('\n').replace(/^/gm, 'node1# ');

test('the chapters of the first three disasters teach enough for them', async () => {
  const restarts = await built(
    onNode1(
      await quoted('resource', 'pcs cluster setup'),
      await quoted('resource', 'pcs property set'),
      await quoted('resource', 'systemctl disable'),
      await quoted('resource', 'pcs resource create web'),
    ),
  );
  expect(await failedDisasters(restarts, ['web-crash'])).toEqual([]);

  const monitors = await built(
    onNode1('pcs resource delete web', await quoted('nines', 'pcs resource create web')),
    restarts,
  );
  expect(await failedDisasters(monitors, ['web-hang'])).toEqual([]);

  const grouped = await built(
    onNode1(
      'systemctl disable --now postgresql',
      `pcs resource create db ${await quoted('constraint', 'systemd:')}`,
      await quoted('constraint', 'pcs resource group add'),
    ),
    monitors,
  );
  expect(await failedDisasters(grouped, ['db-crash'])).toEqual([]);
});

test('the chapters of a power cut teach enough for it', async () => {
  const handOver = await quoted('drbd-cluster', 'pcs resource create data');
  const script = `${scriptOf('solution.sh', 'database')}
node1# ${await quoted('drbd-cluster', 'pcs resource defaults')}; pcs cluster node add node2 --enable --start --wait
node1# ${await quoted('drbd-cluster', 'nmcli con mod')}; ${await quoted('drbd-cluster', 'nmcli con up')}
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group shop
node1-2# ${await quoted('drbd', 'dnf install elrepo')} -y; ${await quoted('drbd', 'dnf install kmod')} -y
node1-2# cat > /etc/drbd.d/r0.res <<END
${await quoted('drbd', 'resource r0')}
END
node1-2# ${await quoted('drbd', 'firewall-cmd --permanent')}; firewall-cmd --reload
node1-2# drbdadm create-md r0; drbdadm up r0
node1# drbdadm primary --force r0; drbdadm wait-sync r0; ${await quoted('drbd-cluster', 'mkfs')}
node1# ${await quoted('drbd-cluster', 'pcs resource disable')}; mount /dev/drbd0 /mnt; ${await quoted('drbd-cluster', 'cp -a')}; umount /mnt
${onNode1(handOver)}`;
  const filled = script
    .replace('ADDRESS', '192.168.90.200')
    .replaceAll('DIRECTORY', '/var/lib/pgsql/data')
    .replace('FIRST', 'db');

  expect(await failedDisasters(await built(filled), ['power-cut'])).toEqual([]);
});

test('the chapter on replication teaches enough for a power cut', async () => {
  const script = `${scriptOf('solution.sh', 'monitor')}
node1-2# firewall-cmd --permanent --add-service=postgresql; firewall-cmd --reload
node1# echo "${await quoted('replication', 'listen_addresses')}" >> /var/lib/pgsql/data/postgresql.conf
node1# echo '${await quoted('replication', 'host replication')}' >> /var/lib/pgsql/data/pg_hba.conf
node1# systemctl restart postgresql
node2# su - postgres -c 'pg_basebackup -h node1 -D data'
node1# pcs cluster node add node2 --enable --start --wait; systemctl disable --now postgresql
node1# nmcli con mod eth0 -ipv4.addresses 192.168.90.200/24; nmcli con up eth0
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group shop
${onNode1(
  await quoted('replication', 'pcs cluster cib db.xml'),
  await quoted('replication', 'pcs -f db.xml resource'),
  await quoted('replication', 'pcs cluster cib-push'),
)}
wait# 60`;

  expect(await failedDisasters(await built(script), ['power-cut'])).toEqual([]);
});
