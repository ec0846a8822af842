import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Effect, effectsBetween, entriesOf, principal } from '../../../src/lab/effects';
import { isHeld } from '../../../src/lab/grading/state';
import { typed } from '../../../src/lab/grading/testing';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import { rebootedCopy } from '../../../src/views/stage/reboot';
import { queried } from './queries';

/** In a line, `<a|b>` stands for either. */
const AREAS = [
  {
    name: 'the firewall',
    world: 'ready',
    setup: 'true',
    lines: [
      'firewall-cmd <|--permanent> --<add|add|remove>-<port=81/tcp|port=82/udp|service=ftp|service=high-availability>',
      'firewall-cmd <--reload|--runtime-to-permanent|--add-port=81/tcp>',
      'iptables -<A|D> INPUT -s 10.9.9.9 -j DROP',
    ],
  },
  {
    name: 'the network',
    world: 'ready',
    setup: 'true',
    lines: [
      'nmcli con mod eth1 <+|+|->ipv4.addresses 10.1.<1|2>.1/24',
      'nmcli con mod eth1 <+|->ipv4.routes "10.5.0.0/16 192.168.90.1"; nmcli con up eth1',
      'ip address <add|del> 10.1.<1|2>.1/24 dev eth1',
      'ip route <add|del> 10.5.0.0/16 via 192.168.90.1',
      '<hostname|hostnamectl set-hostname> <a|b>.example.com',
      "sed -i -e '$a 10.0.0.<1|2> extra' -e '/extra/d' /etc/hosts",
    ],
  },
  {
    name: 'services and packages',
    world: 'ready',
    setup: 'dnf -y install httpd',
    lines: [
      'systemctl <start|stop|enable|disable|enable --now|disable --now|mask|unmask> <httpd|chronyd|pcsd>',
      'dnf -y <install|remove> tmux',
    ],
  },
  {
    name: 'accounts, files and the kernel',
    world: 'ready',
    setup: 'useradd ann; echo 0 > /srv/a',
    lines: [
      '<useradd|userdel -r|usermod -aG wheel> ann',
      '<chmod 600|chown hacluster|rm -f|cp /etc/hostname> /srv/a',
      'setenforce <0|1>',
      "sed -i 's/^SELINUX=.*/SELINUX=<permissive|enforcing>/' /etc/selinux/config",
      'setsebool <|-P> httpd_use_nfs <on|off>',
      'sysctl <--system|net.ipv4.ip_nonlocal_bind=1>',
      'echo net.ipv4.ip_nonlocal_bind=<0|1> > /etc/sysctl.d/a.conf',
    ],
  },
  {
    name: 'configuration files',
    world: 'ready',
    setup: 'dnf -y install httpd lvm2 && systemctl enable --now httpd',
    lines: [
      "sed -i 's/^Listen .*/Listen <80|81|8008>/' /etc/httpd/conf/httpd.conf",
      'systemctl restart httpd',
      `sed -i '<1i|/^global/a> system_id_source = "<uname|machineid>"' /etc/lvm/lvm.conf`,
    ],
  },
  {
    name: 'mounts and exports',
    world: 'ready',
    setup: 'dnf -y install nfs-utils && systemctl enable --now nfs-server',
    lines: [
      '<mount -t tmpfs scratch|umount> /mnt',
      "sed -i -e '$a scratch /mnt tmpfs <defaults|noauto> 0 0' -e /scratch/d /etc/fstab",
      "echo '/srv 10.0.0.1(<ro|rw>)' > /etc/exports",
      'exportfs <-r|-ua|-o rw 10.0.0.1:/opt>',
    ],
  },
  {
    name: 'iSCSI targets',
    world: 'ready',
    setup: 'dnf -y install targetcli && systemctl enable target',
    lines: [
      'targetcli /backstores/fileio <create a /srv/a 2M|create a /srv/a 1G|delete a>',
      'targetcli /iscsi <create|create|delete> iqn.2024-01.com.example:<a|b>',
      'targetcli saveconfig',
      'systemctl <enable|disable> target',
    ],
  },
  {
    name: 'iSCSI sessions',
    world: 'after-iscsi-client',
    setup: 'true',
    lines: ['iscsiadm -m node <-u|-l>', 'iscsiadm -m node -o update -n node.startup -v <manual|automatic>'],
  },
  {
    name: 'volumes',
    world: 'after-iscsi-client',
    setup: 'dnf -y install lvm2 && vgcreate vg /dev/sdb',
    lines: [
      'lvcreate -y -n <a|b> -L <64|128>M vg',
      '<lvremove -y|lvextend -L +64M|lvchange -an> vg/a',
      '<vgextend|vgreduce> vg /dev/sdc',
    ],
  },
  {
    name: 'firewall zones',
    world: 'ready',
    setup: 'true',
    lines: [
      'firewall-cmd <|--permanent> --zone=<work|dmz> --<add|add|remove>-<service=ftp|masquerade>',
      'firewall-cmd <--reload|--set-default-zone=work|--set-default-zone=public|--zone=dmz --change-interface=eth1>',
      'firewall-cmd --permanent --zone=dmz --set-target=<DROP|default>',
    ],
  },
  {
    name: 'bonds',
    world: 'ready',
    setup: 'nmcli con add type bond ifname bond0 con-name bond0 ipv4.method manual ipv4.addresses 10.2.0.1/24',
    lines: [
      'nmcli con mod bond0 bond.options mode=<active-backup|balance-xor>,miimon=<100|200>',
      'nmcli con up bond0',
      'nmcli con mod bond0 connection.zone <work|dmz>',
    ],
  },
  {
    name: 'DRBD',
    world: 'after-mirror-cluster',
    setup: 'true',
    lines: [
      'drbdadm <primary|secondary|down|up|disconnect|connect> r0; sleep 15',
      'if systemctl -q is-enabled <drbd|drbd.service>; then systemctl disable drbd; else systemctl enable drbd; fi',
    ],
  },
  {
    name: 'libvirt',
    world: 'after-hypervisors',
    setup: 'mkdir /srv/spare && virsh pool-define-as spare dir --target /srv/spare',
    lines: [
      'virsh <start|destroy|autostart|autostart --disable> shop',
      'virsh pool-<start|destroy|autostart|autostart --disable> spare',
    ],
  },
  {
    name: 'a cluster',
    world: 'after-practice-trio',
    setup: 'pcs resource create a ocf:heartbeat:Dummy --wait',
    lines: [
      'pcs resource <create b ocf:heartbeat:Dummy|delete b|disable a|enable a|update a state=/run/a|meta a priority=3>; crm_resource --wait',
      'pcs property set batch-limit=<3|5>',
      'pcs node <standby|unstandby|attribute $(crm_node -n) rack=1>; crm_resource --wait',
      'pcs constraint location a <prefers|avoids> $(crm_node -n)=50; crm_resource --wait',
      'pcs cluster config update totem token=<4000|5000>',
    ],
  },
];

const lineFrom = (template: string) =>
  fc
    .tuple(...template.split(/<([^<>]*)>/).map((part, at) => fc.constantFrom(...(at % 2 ? part.split('|') : [part]))))
    .map((parts) => parts.join(''));

const trimmed = (value: Effect['now']) => (typeof value === 'string' ? value.trim() : value);

/** A kernel parameter that no file sets has the kernel's default, of which nothing is said. */
const hasBootClaim = ({ key, boot }: Effect) => boot !== undefined && !(key.startsWith('sysctl ') && !boot);

test.each(AREAS)(
  "effects on $name agree with the tools' queries, and with a reboot",
  async ({ world, setup, lines }) => {
    const start = await typed(await startWorld(world, 1), setup);
    let checkedClaims = 0;

    const agrees = async (commands: string[]) => {
      const sandbox = new Sandbox(start);
      for (const command of commands) {
        const before = sandbox.world;
        await sandbox.type({ machine: 'node1', command });
        const after = sandbox.world;
        const effects = principal(effectsBetween(before, after));

        for (const effect of effects)
          expect(await queried(after, effect), `${command}: ${effect.key}`).toBe(trimmed(effect.now));
        const entries = effects.flatMap(entriesOf).filter(({ subject }) => subject === 'node1');
        expect(entries.filter((entry) => !isHeld(after, entry))).toEqual([]);

        const claims = effects.filter(hasBootClaim);
        if (claims.length === 0) continue;

        const rebooted = await rebootedCopy(after, 'node1');
        for (const claim of claims)
          expect(await queried(rebooted, claim), `${command}: ${claim.key} after a reboot`).toBe(
            trimmed(claim.boot ?? false),
          );
        checkedClaims += claims.length;
      }
    };

    const work = fc.array(fc.oneof(...lines.map(lineFrom)), { minLength: 8, maxLength: 8 });
    await fc.assert(fc.property(work, agrees), { seed: 1, numRuns: 4, endOnFailure: true });
    expect(checkedClaims).toBeGreaterThan(5);
  },
  300_000,
);
