import { describe, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import { decisiveSettings } from '../../../src/simulation/support/decisive';
import { GuideReader } from '../lab/guide-reader';

/** A fresh lab, and a function that types a command there and returns both of its streams. */
async function lab(world = 'ready') {
  const simulation = Simulation.ofFork(await startWorld(world, 1));
  const run = async (command: string, machine = 'node1') => {
    const { stdout, stderr, status } = await simulation.command(machine, command, { limit: 600_000 });
    return { text: stdout + stderr, status };
  };
  const text = async (command: string, machine?: string) => (await run(command, machine)).text;
  const notices = () =>
    simulation.world.history.filter(({ kind }) => kind === 'setting.not-simulated').map(({ facts }) => facts.what);
  const decisive = () => decisiveSettings(simulation.world).map(({ what }) => what);
  return { run, text, notices, decisive };
}

const CLUSTER = `pcs host auth -u hacluster -p centos node1.example.com && pcs cluster setup one node1.example.com --start --wait=120 &&
  pcs property set stonith-enabled=false`;

describe('something real is told apart from a typo', () => {
  test.each([
    ['node1', 'systemctl --global disable chronyd', 'systemctl --globbal disable chronyd', 'unrecognized option'],
    ['node1', 'dnf -y install varnish', 'dnf -y install varnsh', 'No match for argument'],
    ['node1', 'dnf module list', 'dnf modul list', 'No such command'],
    ['node1', 'fsfreeze -f /', 'fsfreez -f /', 'command not found'],
    ['node1', 'mdadm --detail', 'mdadmin --detail', 'command not found'],
    ['node1', 'systemctl start smb', 'systemctl start smbb', 'not found'],
    ['node1', 'lvcreate --vdopool p vg', 'lvcreate --vdopol p vg', 'unrecognized option'],
    ['node1', 'lvm segtypes', 'lvm segtyps', 'No such command'],
    ['node1', 'iscsiadm -m host --index 1', 'iscsiadm -m host --indx 1', 'unrecognized option'],
    ['node4', 'targetcli /loopback create', 'targetcli /loopback creat', 'Command not found'],
    ['host', 'virsh screenshot node1', 'virsh screensho node1', 'unknown command'],
    ['host', 'virsh setvcpus node1 2 --guest', 'virsh setvcpus node1 2 --hotplugable', "doesn't support option"],
  ])('%s# %s', async (machine, real, typo, error) => {
    const { run } = await lab('san');
    const refused = await run(real, machine);
    expect(refused.text).toContain('is not simulated');
    expect(refused.status).not.toBe(0);
    const mistaken = await run(typo, machine);
    expect(mistaken.text).toContain(error);
    expect(mistaken.text).not.toContain('simulated');
  });

  test('a refused option changes nothing, and a command of an uninstalled package is simply not found', async () => {
    const { text } = await lab();
    expect(await text('systemctl --global disable chronyd 2>/dev/null; systemctl is-enabled chronyd')).toBe(
      'enabled\n',
    );
    expect(await text('htpasswd')).not.toContain('simulated');
  });
});

describe('a stored setting without an effect', () => {
  test('is reported once in the journal and the history, and defaults are not', async () => {
    const { run, text, notices } = await lab();
    await run(`${CLUSTER} && pcs resource create vip IPaddr2 ip=192.168.90.77 cidr_netmask=24 --wait=60`);
    expect(notices()).toEqual([]);
    await run('pcs resource meta vip container-attribute-target=host && pcs property set batch-limit=5 && sleep 5');
    await run('pcs resource create v2 IPaddr2 ip=192.168.90.78 cidr_netmask=24 lvs_support=true --wait=60');
    await run(
      'echo PCSD_SSL_CERT_SYNC_ENABLED=true >> /etc/sysconfig/pcsd; systemctl restart pcsd; systemctl restart pcsd',
    );
    expect(notices()).toEqual([
      "container-attribute-target in a resource's meta attributes",
      'lvs_support in the parameters of v2',
      'PCSD_SSL_CERT_SYNC_ENABLED in the environment of pcsd.service',
    ]);
    expect((await text('journalctl -t quorate -o cat')).match(/is not simulated/g)).toHaveLength(3);
  });

  test('is reported from lvm.conf and multipath.conf', async () => {
    const { run, text, notices } = await lab('san');
    await run("printf 'backup {\\nretain_min = 3\\nretian_days = 1\\n}\\n' >> /etc/lvm/lvmlocal.conf; vgs");
    await run(`dnf -qy install device-mapper-multipath; printf 'defaults {\\nghost_delay 5\\nghost_dealy 5\\n}\\n' > /etc/multipath.conf
      systemctl restart multipathd`);
    expect(notices()).toEqual(['backup/retain_min in lvm.conf', 'ghost_delay in multipath.conf']);
    expect((await text('multipath -ll')).match(/invalid keyword.*/g)).toEqual([expect.stringContaining('ghost_dealy')]);
  });
});

describe('a setting without an effect that could decide a failover', () => {
  test('is found while it is in force, unlike one that only tunes', async () => {
    const { run, decisive } = await lab('san');
    await run(
      `${CLUSTER}; dnf -qy install nfs-utils device-mapper-multipath; mkdir /etc/systemd/system/crond.service.d`,
    );
    expect(decisive()).toEqual([]);

    await run(`pcs resource create v IPaddr2 ip=192.168.90.78 lvs_support=true preferred_lft=5 --disabled
      printf '[Unit]\\nRequiresMountsFor=/a\\n[Service]\\nLimitCORE=0\\n' > /etc/systemd/system/crond.service.d/a.conf
      systemctl daemon-reload; printf 'defaults {\\ndev_loss_tmo 5\\nverbosity 3\\n}\\n' > /etc/multipath.conf
      echo 'tags { hosttags = 1 }' >> /etc/lvm/lvmlocal.conf; mkdir /srv/below; mount -t tmpfs none /srv/below
      exportfs -o crossmnt '*:/srv' '*:/opt'`);
    expect(decisive()).toEqual([
      'lvs_support in the parameters of v',
      'dev_loss_tmo in multipath.conf',
      'tags/hosttags in lvm.conf',
      'crossmnt in the export /srv',
    ]);

    await run(`pcs resource delete v; rm /etc/systemd/system/crond.service.d/a.conf /etc/multipath.conf /etc/lvm/lvmlocal.conf
      systemctl daemon-reload; exportfs -ua`);
    expect(decisive()).toEqual([]);
  });
});

test('a terminal shows a setting without an effect once, before the next prompt', async () => {
  const reader = new GuideReader(await startWorld('ready', 1));
  const type = async (text: string) => (await reader.type({ machine: 'node1', text })).output;
  expect(await type('echo priority=1 >> /etc/dnf/dnf.conf')).toContain(
    'quorate: priority in /etc/dnf/dnf.conf is not simulated',
  );
  expect(await type('true')).not.toContain('simulated');
});

describe('options that administrators use', () => {
  test.each([
    ['echo a > a; echo b > b; chmod 600 b; cp -p --attributes-only b a; cat a; stat -c %a a', 'a\n600\n'],
    ['touch -d 2020-01-01 t; touch -a t; date -r t +%Y; touch -am -d 2021-06-01 t; date -r t +%Y', '2020\n2021\n'],
    ['mkdir v; touch v/f10 v/f9; ls -v v', 'f9\nf10\n'],
    ["stat -f -c '%T %S' /; stat -t /etc/passwd | wc -w", 'xfs 4096\n16\n'],
    ['mkdir /k; echo hi > /k/f; useradd -m -k /k u; ls -A /home/u', 'f\n'],
    [
      'sleep 99 & sleep 1; echo n | killall -i sleep >/dev/null; pgrep -c sleep; echo y | killall -i sleep >/dev/null; echo $?',
      /^1\n(.*\n)?0\n/,
    ],
    [
      'timeout 2 tail -f /dev/null & sleep 1; (sleep 3; echo y) | killall -i tail 2>&1; echo $?',
      /No such process\n(.*\n)?1\n/,
    ],
    [
      'sleep 2 > held & sleep 1; (sleep 3; echo y) | fuser -ki held 2>&1; true',
      /Could not kill process \d+: No such process/,
    ],
    ['pstree -A -s $(pgrep -o sshd)', /^systemd---sshd/],
    ['fuser -l', /^HUP INT QUIT /],
    [
      'rpm -qlv sed | grep bin/sed; rpm -q --quiet nosuch; echo $?',
      /^-rwxr-xr-x +1 root +root +\d+ .* \/usr\/bin\/sed\n1\n$/,
    ],
    [
      'dnf -y install tree --exclude=tree 2>&1 | grep -c "filtered out"; rpm -q tree',
      '1\npackage tree is not installed\n',
    ],
    ['echo from a file > m; logger -t x -f m; journalctl -t x -o cat', 'from a file\n'],
    ['mkdir -p d/e; chcon -R -t httpd_sys_content_t d; ls -Z d', /httpd_sys_content_t.* e\n/],
    ['pacemakerd --features', /^Pacemaker 2\.1\.5-8\.el9 .*\n Supporting v3\.16\.1: /],
    [
      'echo softdog > /etc/modules-load.d/w.conf; systemctl restart systemd-modules-load; lsmod | grep -c ^softdog',
      '1\n',
    ],
    [
      'dnf -qy install policycoreutils-python-utils >/dev/null; semanage permissive -a drbd_t; semanage permissive -l',
      /\ndrbd_t\n/,
    ],
  ])('%s', async (command, expected) => {
    const output = await (await lab()).text(command);
    if (typeof expected === 'string') expect(output).toBe(expected);
    else expect(output).toMatch(expected);
  });

  test('curl --retry outlasts a server that starts late, but retries a refusal only when asked', async () => {
    const { run, text } = await lab();
    await run('dnf -qy install httpd; echo up > /var/www/html/index.html');
    expect(await run('curl -s --retry 5 localhost')).toEqual({ text: '', status: 7 });
    expect(await text('(sleep 5; systemctl start httpd) & curl -s --retry 5 --retry-connrefused localhost')).toBe(
      'up\n',
    );
  });

  test('umount waits for a dead NFS server, and umount -f does not', async () => {
    const { run } = await lab();
    await run(
      "dnf -qy install nfs-utils; systemctl stop firewalld; echo '/srv *(rw)' > /etc/exports; systemctl start nfs-server",
      'node2',
    );
    expect((await run('dnf -qy install nfs-utils; mount node2.example.com:/srv /mnt')).status).toBe(0);
    await run('virsh destroy node2', 'host');
    expect((await run('timeout 30 umount /mnt')).status).toBe(124);
    expect((await run('timeout 30 umount -f /mnt && ! findmnt /mnt')).status).toBe(0);
  });

  test("Pacemaker's tools write the files that they are given", async () => {
    const { run, text } = await lab();
    await run(CLUSTER);
    expect(await text('crm_mon -1 --output-as=html --output-to=s.html; crm_verify -L -S c.xml')).toBe('');
    expect(await text('grep -l "Node List" s.html; grep -l "<crm_config" c.xml')).toBe('s.html\nc.xml\n');
  });

  test('a machine ignores the power key if logind.conf says so, and loads listed modules at boot', async () => {
    const { run, text } = await lab();
    await run('echo HandlePowerKey=ignore >> /etc/systemd/logind.conf');
    await run('echo dummy > /etc/modules-load.d/d.conf; sync', 'node2');
    const states =
      'virsh shutdown node1; virsh shutdown node2; sleep 90; virsh -q domstate node1; virsh -q domstate node2';
    expect(await text(states, 'host')).toMatch(/running\nshut off\n$/);
    await run('virsh start node2; sleep 60', 'host');
    expect(await text('lsmod | grep -c ^dummy', 'node2')).toBe('1\n');
  });
});
