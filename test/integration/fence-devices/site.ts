import { expect } from 'vitest';
import { Cluster } from '../../../src/library/cluster';

const INSTALL = 'dnf -qy --enablerepo=highavailability install';

/** The devices of tools/recorder/fence-devices, with a BMC. */
const SITE = `
prepared: network
hypervisor: {address: 10.0.0.5, password: secret}
pdus: [{address: 10.0.0.21}]
vcenter: {address: 10.0.0.30, username: fence, password: secret}
virtualbox: {username: kim}
machines:
  - {name: z1, address: 10.0.0.11, uuid: 42000000-0000-0000-0000-000000000001}
  - {name: z2, address: 10.0.0.12, uuid: 42000000-0000-0000-0000-000000000002, bmc: {address: 10.0.0.42}}
`;

/** Runs commands that must succeed, and returns the last one's output. */
export async function succeed(cluster: Cluster, machine: string, ...commands: string[]): Promise<string> {
  let output = '';
  for (const command of commands) {
    const { stdout, stderr, exitCode } = await cluster.run(machine, command);
    output = stdout + stderr;
    expect(exitCode, `${command}\n${output}`).toBe(0);
  }
  return output;
}

/** z1 has pcs and every packaged agent. */
export async function equippedSite(): Promise<Cluster> {
  const cluster = await Cluster.create({ site: SITE });
  await succeed(cluster, 'z1', `${INSTALL} pcs pacemaker fence-virt fence-agents-{all,vbox,virsh}`);
  return cluster;
}

/** z3 has the agents, so that both z1 and z2 can be switched off. */
export async function siteWithBystander(): Promise<Cluster> {
  const cluster = await Cluster.create({ site: `${SITE}  - {name: z3, address: 10.0.0.13}` });
  await succeed(cluster, 'z3', `${INSTALL} fence-agents-{all,vbox}`);
  return cluster;
}
