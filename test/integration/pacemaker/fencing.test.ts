import { beforeAll, describe, expect, it } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import type { World } from '../../../src/world/world';
import { INSTALL, machinesOf, TWO_NODE_CLUSTER } from '../machines';

const PANIC = "nohup sh -c 'sleep 1; echo c > /proc/sysrq-trigger' &> /dev/null &";

let plain: World;
let cluster: World;

beforeAll(async () => {
  plain = await startWorld('san', 1);
  const { simulation, run, onBoth } = machinesOf(plain);
  await onBoth(`${INSTALL} fence-agents-kdump fence-agents-heuristics-ping fence-agents-mpath kexec-tools sbd`);
  await run('node1', TWO_NODE_CLUSTER);
  cluster = simulation.closed();
}, 120_000);

const boots = ({ simulation }: ReturnType<typeof machinesOf>, name: string) =>
  simulation.world.machines[name]?.boot ?? 0;

describe('the watchdog', { timeout: 60_000 }, () => {
  it.each([
    ['resets a machine that stops feeding it', 'echo x > /dev/watchdog', 1],
    ['is stopped by the magic character', 'echo V > /dev/watchdog', 0],
    ['is content while it is fed', '{ for i in 1 2 3 4 5; do echo; sleep 20; done; echo V; } > /dev/watchdog', 0],
    ['outlives a kernel panic', `echo x > /dev/watchdog; ${PANIC}`, 1],
  ])('%s', async (_, command, resets) => {
    const lab = machinesOf(plain);
    const before = boots(lab, 'node1');
    await lab.run('node1', command);
    await lab.wait(70);
    expect(boots(lab, 'node1') - before).toBe(resets);
  });
});

describe('sbd', { timeout: 60_000 }, () => {
  async function started(settings: string) {
    const lab = machinesOf(cluster);
    await lab.run(
      'node1',
      `pcs cluster stop --all; sbd -d /dev/sdb create; printf 'SBD_DEVICE=/dev/sdb\n${settings}\n' >> /etc/sysconfig/sbd; systemctl enable sbd`,
    );
    await lab.attempt('node1', 'pcs cluster start --all --wait=60');
    return lab;
  }

  it.each([
    ['SBD_PACEMAKER=yes', 0],
    ['SBD_PACEMAKER=no\\nSBD_SYNC_RESOURCE_STARTUP=no', 1],
  ])('with %s resets %i times when its disk is lost', async (settings, resets) => {
    const lab = await started(settings);
    const before = boots(lab, 'node1');
    await lab.run('host', 'virsh suspend node4; sleep 45');
    expect(boots(lab, 'node1') - before).toBe(resets);
  });

  it('shows the start timeout that a delayed start needs', async () => {
    const { run } = machinesOf(cluster);
    await run(
      'node1',
      'd=/etc/systemd/system/sbd.service.d; mkdir $d; printf "[Service]\\nTimeoutSec=150\\n" > $d/t.conf',
    );
    expect(await run('node1', 'systemctl daemon-reload; systemctl show sbd')).toContain('TimeoutStartUSec=2min 30s\n');
  });

  it('refuses to wait for a Pacemaker that it does not watch', async () => {
    const { run } = await started('SBD_OPTS="-P -P"');
    expect(await run('node1', 'journalctl -u sbd')).toContain('Set SBD_PACEMAKER=yes');
  });
});

describe('fence agents', { timeout: 60_000 }, () => {
  it.each([
    ['open', 'firewall-cmd --add-port=7410/udp', 0],
    ['closed', 'true', 1],
  ])('fence_kdump hears a crashed node as the firewall allows: %s', async (_, firewall, status) => {
    const { run, attempt, wait } = machinesOf(cluster);
    await run('node1', `pcs property set stonith-enabled=false; pcs stonith create dump fence_kdump; ${firewall}`);
    await run('node2', `systemctl restart kdump; ${PANIC}`);
    expect((await attempt('node1', 'fence_kdump -n node2.example.com -t 30')).status).toBe(status);
    await wait(100);
    expect(await run('node2', 'ls /var/crash/*')).toBe('vmcore\n');
  });

  it('fence_heuristics_ping passes only with enough targets that answer', async () => {
    const { run, refusal } = machinesOf(cluster);
    const call = 'fence_heuristics_ping -o off --ping-count 2 --ping-targets 192.168.90.140,192.168.90.9';
    expect(await refusal('node1', call)).toContain('ping target 192.168.90.9 received 0 of 2');
    expect(await run('node1', `${call} --ping-maxfail 1`)).toBe('Success: Powered OFF\n');
  });

  it("fence_mpath takes away a node's right to write", async () => {
    const { run, refusal, onBoth } = machinesOf(cluster);
    await onBoth('mpathconf --enable --find_multipaths n --with_multipathd y; sleep 2');
    const unfence = (key: string) => `fence_mpath -o on -d /dev/mapper/mpatha -k ${key}`;
    expect(await refusal('node1', unfence('1'))).toContain('Failed to verify');
    for (const key of ['1', '2'])
      await run(
        `node${key}`,
        `sed -i 's/^defaults {/&\\n reservation_key 0x${key}/' /etc/multipath.conf; ${unfence(key)}`,
      );
    await run('node2', 'mkswap /dev/mapper/mpatha');
    await run('node1', 'fence_mpath -o off -d /dev/mapper/mpatha -k 2');
    expect(await run('node1', 'mpathpersist -i -k /dev/mapper/mpatha')).toMatch(/follows:\n +0x1\n$/);
    await refusal('node2', 'mkswap /dev/mapper/mpatha');
  });

  it.each([
    ['port', 'nodename=node2.example.com\nport=two\n'],
    ['plug', 'nodename=node2.example.com\nplug=two\n'],
    ['other', 'nodename=node2.example.com\n'],
  ])('a script whose metadata has %s gets its target accordingly', async (name, input) => {
    const { run } = machinesOf(cluster);
    await run(
      'node1',
      `cat > /usr/sbin/fence_own <<'END'
#!/bin/bash
input=$(cat)
case $input in
*action=metadata*) echo '<resource-agent name="fence_own"><parameters><parameter name="${name}"/></parameters></resource-agent>' ;;
*action=reboot*) grep -v action <<< "$input" > /root/input ;;
esac
END
chmod +x /usr/sbin/fence_own
stonith_admin --register own --agent fence_own -o pcmk_host_map=node2.example.com:two && stonith_admin --reboot node2.example.com`,
    );
    expect(await run('node1', 'cat /root/input')).toBe(input);
  });

  it('fence_virtd -c writes a configuration that the daemon starts with', async () => {
    const { run } = machinesOf(plain);
    await run(
      'host',
      `${INSTALL} fence-virtd-libvirt fence-virtd-multicast; printf '\n\n\n1300\n\n\n\n\ny\n' | fence_virtd -c`,
    );
    expect(await run('host', 'systemctl start fence_virtd; ss -lun')).toContain(':1300');
  });
});
