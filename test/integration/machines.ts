import { expect } from 'vitest';
import { Simulation } from '../../src/simulation/simulation';
import type { World } from '../../src/world/world';

/** Commands on the machines of a fork of a world. Unless it `cachesWrites`, a power cut leaves a test's set-up alone. */
export function machinesOf(world: World, { cachesWrites = false } = {}) {
  const simulation = Simulation.ofFork(world);
  if (!cachesWrites) simulation.writingThrough();

  const attempt = (machine: string, command: string) => simulation.command(machine, command, { limit: 600_000 });
  /** Expects success, and gives the standard output. */
  const run = async (machine: string, command: string) => {
    const { status, stdout, stderr } = await attempt(machine, command);
    expect(status, `${machine}# ${command}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  };
  /** Expects failure, and gives the error output. */
  const refusal = async (machine: string, command: string) => {
    const { status, stderr } = await attempt(machine, command);
    expect(status, `${machine}# ${command}`).not.toBe(0);
    return stderr;
  };
  const onBoth = async (command: string) => [await run('node1', command), await run('node2', command)];
  const wait = (seconds: number) => run('host', `sleep ${seconds}`);
  return { simulation, attempt, run, refusal, onBoth, wait };
}

export const INSTALL = 'dnf -qy --enablerepo=highavailability,resilientstorage install';

const NODES = 'node1.example.com node2.example.com';
export const TWO_NODE_CLUSTER = `pcs host auth -u hacluster -p centos ${NODES} && pcs cluster setup duo ${NODES} --enable --start --wait=120`;
export const POWER_FENCING = `pcs stonith create power fence_virsh ip=192.168.122.1 username=root password=centos \
  'pcmk_host_map=node1.example.com:node1;node2.example.com:node2' --wait=60`;
