import { expect, test } from 'vitest';
import type { Chapter } from '../../../src/lab/worlds/chapters';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';

/** What a student would try next, and what it must show. */
const PROOFS: Readonly<Record<Chapter, readonly [machine: string, command: string, shows: RegExp]>> = {
  'vm-prepare': ['host', 'virsh -q net-list --name; virsh -q list --all', /^default\n$/],
  'vm-network': ['host', 'virsh net-list --autostart --name', /internal\nstorage/],
  'vm-image': ['host', 'virsh domifaddr node4', /192\.168\.122/],
  snapshot: ['host', 'virsh snapshot-revert node3 node3-pcs-setup', /reverted/],
  net: ['node1', 'ping -c1 192.168.90.140', /1 received/],
  'hosts-ssh': ['node4', 'sshpass -p centos ssh node2 systemctl is-active pcsd', /^active/],
  'first-cluster': ['node1', 'pcs status', /Online: \[ node1\S+ node2\S+ node3\S+ \]/],
  'node-add': ['node4', 'pcs status', /Online: .*node4/],
  'iscsi-client': ['node2', 'lsblk -dno SIZE /dev/sdd', /2G/],
  'ha-rebuild': ['node4', 'corosync-quorumtool', /Total votes: +4/],
  fencing: ['node1', 'sg_persist -k /dev/sdb', /4 registered/],
  lvm: ['node1', 'pcs resource move ha_lvm_group node3.example.com; pcs resource', /lvm_ha_mount.*Started/],
  nfs: ['node3', 'showmount -e 192.168.90.250', /nfs_share02/],
  apache: ['host', 'curl -s 192.168.90.210', /Hello/],
};

test.each(Object.entries(PROOFS))(
  'the chapter %s has left what it is about',
  { timeout: 120_000 },
  async (chapter, [machine, command, shows]) => {
    const simulation = Simulation.ofFork(await startWorld(`after-${chapter}`, 1));
    expect((await simulation.command(machine, command)).stdout).toMatch(shows);
  },
);
