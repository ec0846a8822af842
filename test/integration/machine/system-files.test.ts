import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';

const session = async () => {
  const simulation = new Simulation(await startWorld('san', 1));
  return async (line: string, machine = 'node1') => {
    const { stdout, stderr } = await simulation.command(machine, line, { limit: 300_000 });
    return stdout + stderr;
  };
};

test.each([
  ['logger one; grep -c "root.*: one$" /var/log/messages; logger one; grep -c ": one$" < /var/log/messages', '1\n2\n'],
  [
    'logger -p authpriv.info key; logger -p debug quiet; cd /var/log; grep -l "key$\\|quiet$" messages secure',
    'secure\n',
  ],
  ['logger old; > /var/log/messages; logger new; cut -d: -f4- /var/log/messages', ' new\n'],
  ['(sleep 1; logger late) & timeout 3 tail -n0 -f /var/log/messages | cut -d: -f4-', ' late\n'],
  ['systemctl stop rsyslog; sleep 1; logger lost; grep -c lost /var/log/messages', '0\n'],
  [
    'logger -p local0.err before; sleep 1; echo "local0.warn /var/log/own" > /etc/rsyslog.d/own.conf; systemctl restart rsyslog; logger -p local0.err after; logger -p local0.info low; cut -d: -f4- /var/log/own',
    ' after\n',
  ],
  ['a=$(cat /proc/sys/kernel/random/uuid); test $a != $(cat /proc/sys/kernel/random/uuid) && echo ${#a}', '36\n'],
  ['read a _ < /proc/uptime; sleep 10; read b _ < /proc/uptime; echo $((${b%.*} - ${a%.*} >= 10))', '1\n'],
  [
    'echo 1 > /sys/bus/scsi/devices/6:0:0:2/delete; sleep 1; lsblk -dno NAME | xargs; ls /sys/class/scsi_disk | grep -c ^6',
    'sda sdb sdc\n2\n',
  ],
  ['echo offline > /sys/class/scsi_device/6:0:0:0/device/state; sleep 1; cat /sys/block/sdb/device/state', 'offline\n'],
  [
    'vgcreate -qq vg /dev/sdb; lvcreate --config "global{metadata_read_only=1}" -L8M vg 2>&1 | grep -c "not permitted"; lvs --noheadings',
    '1\n',
  ],
  ["dnf -q search 'device-mapper-mul*' | grep -c ^device-mapper-multipath.x86", '1\n'],
  ["dnf repolist 'base*' | cut -d' ' -f1", 'repo\nbaseos\n'],
  ['echo 1400 > /sys/class/net/eth1/mtu', 'bash: warning: writing to /sys/class/net/eth1/mtu is not simulated\n'],
  ['ip link add __proto__ type dummy; ip -br link | grep -c __proto__', '1\n'],
])('%s', async (line, output) => {
  expect(await (await session())(line)).toBe(output);
});

test('a boot applies sysctl.d, and reports the drop-ins that nothing reads', async () => {
  const run = await session();
  await run(
    'echo "net.ipv4.ip_nonlocal_bind = 1" > /etc/sysctl.d/ha.conf; echo "blacklist softdog" > /etc/modprobe.d/ha.conf; reboot',
  );
  await run('sleep 120', 'node2');
  expect(await run('sysctl -n net.ipv4.ip_nonlocal_bind; journalctl -b -o cat -t quorate')).toBe(
    '1\n/etc/modprobe.d/ha.conf is not simulated\n',
  );
});

test('credentials alone turn CHAP on', async () => {
  const run = await session();
  const group = 'iscsi/iqn.2023-02.com.example:blocks/tpg1';
  await run('iscsiadm -m node -u');
  await run(
    `targetcli ${group} set attribute authentication=1; targetcli ${group}/acls/iqn.2023-02.com.example:node1.init set auth userid=a password=secret`,
    'node4',
  );
  expect(await run('iscsiadm -m node -l')).toContain('authorization failure');
  await run('iscsiadm -m node -o update -n node.session.auth.username -v a -n node.session.auth.password -v secret');
  expect(await run('iscsiadm -m node -l')).toContain('successful');
});

test('multipath reads conf.d, and shows a path that is offline', async () => {
  const run = await session();
  await run(`dnf -y install device-mapper-multipath; mpathconf --enable --find_multipaths n; mkdir -p /etc/multipath/conf.d
    printf 'multipaths {\\nmultipath {\\nwwid %s\\nalias stock\\n}\\n}\\n' $(/usr/lib/udev/scsi_id -g -u /dev/sdb) > /etc/multipath/conf.d/a.conf
    systemctl start multipathd; sleep 5; echo offline > /sys/block/sdb/device/state; sleep 10`);
  expect(await run('multipath -ll stock')).toMatch(/sdb .* failed faulty offline/);
});

test('a rich rule may be continued with a backslash, unless the next line is indented', async () => {
  const run = await session();
  const add = (gap: string) =>
    run(`firewall-cmd --add-rich-rule='rule family="ipv4" \\\n${gap}source address="10.0.0.1" accept'`);
  expect(await add('')).toBe('success\n');
  expect(await add('  ')).toContain('INVALID_RULE');
});
