import { startWorld } from '../../src/lab/worlds/worlds';
import type { World } from '../../src/world/world';
import { machinesOf } from './machines';

const SETUP = `pcs host auth -u hacluster -p centos node1 node2 node3 && pcs cluster setup trio node1 node2 node3 --start --wait=120 &&
pcs property set stonith-enabled=false && sleep 5`;

let built: Promise<World> | undefined;

async function build(): Promise<World> {
  const { simulation, run } = machinesOf(await startWorld('ready', 1));
  await run('node1', SETUP);
  return simulation.world;
}

/** A fork of a running cluster of node1, node2 and node3, without fencing. */
export async function trio() {
  built ??= build();
  const machines = machinesOf(await built);
  const { run, attempt } = machines;
  const sh = (command: string) => run('node1', command);
  /** Restarts a node's cluster with these lines added to its /etc/sysconfig/pacemaker. */
  const restartWith = (node: string, ...lines: string[]) =>
    run(
      node,
      `printf '%s\\n' ${lines.join(' ')} >> /etc/sysconfig/pacemaker; pcs cluster stop && pcs cluster start --wait && sleep 5`,
    );
  const bootOf = (node: string) => machines.simulation.world.machines[node]?.boot;
  const journal = async (node: string) => (await attempt(node, 'journalctl -u pacemaker -o cat')).stdout;
  /** The journals of all nodes, since any of them may be the DC. */
  const journals = async () => (await journal('node1')) + (await journal('node2')) + (await journal('node3'));
  return { ...machines, sh, restartWith, bootOf, journal, journals };
}

export const dummy = (id: string, rest = '') => `pcs resource create ${id} ocf:pacemaker:Dummy ${rest}`;

/** Installs an executable script. */
export const install = (path: string, text: string) =>
  `mkdir -p $(dirname ${path}); cat > ${path} <<'END'\n#!/bin/sh\n${text}\nEND\nchmod +x ${path}`;
