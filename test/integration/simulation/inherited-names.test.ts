/** To the real tools `constructor` and `__proto__` are names like any other, and JavaScript's objects must not show. */
import * as fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { everydayIf } from '../../../src/kernel/test-runs';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { parseWorld } from '../../../src/simulation/saved-world';
import { Simulation } from '../../../src/simulation/simulation';
import { validateWorld } from '../../../src/simulation/validation/validate-world';
import type { World } from '../../../src/world/world';

const NAMES = ['__proto__', 'constructor', 'toString', 'valueOf', 'hasOwnProperty', '__defineGetter__'];
const SEED = 29;

/** Each line looks for the name, then makes something of that name, uses it and removes it, where the tool can. */
const ON_NODE = `
stonith_admin --query NAME; stonith_admin --deregister NAME; stonith_admin --list NAME; stonith_admin --history NAME
stonith_admin --register NAME -a fence_virsh -o NAME=1; stonith_admin -L; stonith_admin --deregister NAME
stonith_admin --register-level NAME -i 1 -v NAME; stonith_admin --fence NAME -t 5; stonith_admin -M -a NAME
pcs NAME; pcs resource NAME; pcs resource describe NAME; pcs resource describe ocf:NAME:NAME; pcs node standby NAME
pcs resource create NAME ocf:pacemaker:Dummy NAME=1 meta NAME=2 op NAME timeout=5 --force --wait=30; pcs status --full; pcs config; pcs resource delete NAME
pcs resource create r ocf:pacemaker:Stateful promotable NAME --wait=30; pcs resource cleanup NAME; pcs resource failcount show NAME
pcs resource create r ocf:heartbeat:Dummy --group NAME --wait=30; pcs resource move NAME --wait=30; pcs tag create t NAME; crm_simulate -Ls
pcs property set NAME=1 --force; pcs property config NAME; pcs node attribute node1 NAME=1; pcs node utilization node1 NAME=1; crm_mon -1A
pcs resource defaults update NAME=1; pcs acl role create NAME; pcs acl user create u NAME; pcs alert create id=a path=/bin/true options NAME=1; pcs config
pcs host auth NAME -u NAME -p NAME; pcs host deauth NAME; pcs cluster node add NAME; pcs cluster start NAME; pcs quorum update NAME=1
attrd_updater -n NAME -U 1; attrd_updater -n NAME -N NAME -U 1; attrd_updater -n NAME -Q; attrd_updater -n NAME -D
crm_ticket -t NAME -g --force; crm_ticket -t NAME -G NAME; crm_ticket -t t -S NAME -v 1; crm_ticket -L; crm_mon -1c
cibadmin -Q -o NAME; cibadmin -C -o resources -X '<NAME NAME="1"/>'; cibadmin -Q -A '//*[@NAME]'; crm_error NAME; crm_shadow -b -c NAME
corosync-cmapctl -g NAME; corosync-cmapctl -s NAME str x; corosync-cmapctl NAME; corosync-cmapctl -d NAME
systemctl NAME; systemctl status NAME; systemctl show -p NAME sshd; journalctl -o NAME; journalctl NAME=1; systemctl start NAME
printf '[NAME]\\nNAME=1\\n[Service]\\nEnvironment=NAME=1\\nExecStart=/bin/env\\n' > /etc/systemd/system/NAME.service; systemctl daemon-reload; systemctl start NAME
NAME; type NAME; man NAME; help NAME; NAME=1; export NAME; env; echo $NAME; unset NAME; alias NAME=ls; NAME() { :; }; NAME; shopt NAME; set -o NAME; kill -s NAME 1
declare -A a; a[NAME]=1; echo \${a[NAME]} \${!a[@]}; echo NAME | awk '{ n[$1]++ } END { for (k in n) print k }'; echo '{"NAME":1}' | jq '.NAME, keys'
touch NAME; ls -l NAME; mkdir -p d/NAME; tar cf a.tar d; tar tf a.tar; find . -NAME; find . -type NAME; stat -c %NAME d; rm -r d NAME
useradd NAME; groupadd NAME; id NAME; su NAME -c id; chown NAME /tmp; crontab -u NAME -l; userdel -r NAME; getent NAME NAME
dnf NAME; dnf -y install NAME; dnf -y group install NAME; dnf --enablerepo=NAME repolist; rpm -ql NAME; rpm -q --qf '%{NAME}' bash
ip NAME; ip link show NAME; ip addr add 10.0.0.1/8 dev NAME; nmcli NAME; nmcli -f NAME device; nmcli con add type dummy ifname NAME con-name NAME; nmcli con mod NAME NAME.NAME 1; nmcli con del NAME
ping -c1 NAME; ssh NAME true; ssh -o NAME=1 node2 true; curl -H 'NAME: 1' NAME; echo 10.0.0.1 NAME >> /etc/hosts; getent hosts NAME
systemctl start firewalld; firewall-cmd --permanent --new-zone=NAME; firewall-cmd --permanent --new-service=NAME; firewall-cmd --reload; firewall-cmd --zone=NAME --add-service=NAME
sysctl NAME; sysctl -w NAME=1; modprobe NAME; getsebool NAME; setsebool NAME on; timedatectl set-timezone NAME; TZ=NAME date; hostnamectl set-hostname NAME
mount -t NAME NAME /mnt; mount -t tmpfs -o NAME NAME /mnt; umount NAME; lsblk -o NAME; findmnt -o NAME; mkfs -t NAME /dev/NAME; dd if=/dev/null conv=NAME
truncate -s 200M disk; pv=$(losetup -f --show disk); vgs NAME; vgcreate NAME $pv; lvcreate -L 20M -n NAME NAME; lvs -o NAME; lvs; vgremove -f NAME
python3 -c 'd = {"NAME": 1}; print(d, d.NAME)'; python3 -c 'import NAME'; python3 -c 'NAME'; tput NAME; ps -o NAME; date -d NAME`;

const ON_HOST = `
virsh NAME; virsh start NAME; virsh dominfo NAME; virsh net-info NAME; virsh pool-info NAME; virsh snapshot-create-as node3 NAME; virsh snapshot-revert node3 NAME
echo '<network><name>NAME</name></network>' > n.xml; virsh net-define n.xml; virsh net-start NAME; virsh attach-interface node3 network NAME; virsh net-list; virsh net-destroy NAME
virsh shutdown node4; sleep 30; virt-clone -o node4 -n NAME --auto-clone; virsh start NAME; sleep 60; virsh list; virsh destroy NAME; virsh undefine NAME`;

let world: World;

beforeAll(async () => {
  const simulation = new Simulation(await startWorld('ready', 1));
  await simulation.command(
    'node1',
    `pcs host auth -u hacluster -p centos node1 node2 && pcs cluster setup duo node1 node2 --start --wait=90 &&
     pcs property set stonith-enabled=false && dnf -y -q install fence-agents-virsh jq`,
  );
  world = simulation.closed();
});

const lines = Object.entries({ node1: ON_NODE, host: ON_HOST }).flatMap(([machine, script]) =>
  script
    .trim()
    .split('\n')
    .map((line) => ({ machine, line })),
);
/** The one name that can be mistaken in a write as well as in a read goes to every line; one of the others is drawn. */
const drawn = await fc.sample(fc.constantFrom(...NAMES.slice(1)), { seed: SEED, numRuns: lines.length });
const cases = lines.flatMap((each, at) => [NAMES[0], drawn[at]].map((name = '') => ({ ...each, name })));

for (const { machine, line, name } of cases)
  test(`${name} in ${line}`, everydayIf(name === NAMES[0]), async () => {
    const inherited = Object.getOwnPropertyNames(Object.prototype);
    const simulation = Simulation.ofFork(world);
    const { stdout, stderr } = await simulation.command(
      machine,
      `${line.replaceAll('NAME', name)}; sleep 20; echo END`,
    );
    expect(stdout + stderr).not.toMatch(/native code|\[object |\bundefined\b(?!\n)|\bNaN\b|internal error/i);
    expect(stdout).toMatch(/END\n$/);
    expect(Object.getOwnPropertyNames(Object.prototype)).toEqual(inherited);
    validateWorld(parseWorld(JSON.stringify(simulation.closed())));
  });
