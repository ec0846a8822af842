/** The worker of a server that runs without a unit. Under a unit, systemd ends the workers with their master. */
import { findUser } from '../../machine/accounts';
import type { DaemonBehaviour } from '../../machine/daemon';
import { profileOf } from '../../machine/distribution/profile';
import { processesOf } from '../../machine/process-records';
import { addProcess } from '../../machine/systemd/processes';
import { closeSocketsOf } from '../../network/sockets';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

export function addWorker(world: World, machine: Machine, master: number): void {
  const uid = findUser(machine, profileOf(machine).nginx.user)?.uid ?? 0;
  const pid = addProcess(world, machine, { command: 'nginx: worker process', unit: null, ppid: master, uid });
  const worker = machine.processes[pid];
  if (worker) worker.daemon = { kind: 'nginx', role: 'worker' };
}

const workerOf = (machine: Machine, master: number) =>
  processesOf(machine).find(({ ppid, daemon }) => ppid === master && daemon?.role === 'worker')?.pid;

/** The worker of a killed master keeps the sockets, and goes on serving. */
function orphan(machine: Machine, master: number, pid: number): void {
  const worker = machine.processes[pid];
  const memory = machine.processes[master]?.daemon?.memory;
  if (!worker?.daemon || memory === undefined) return;

  worker.ppid = 1;
  worker.daemon.memory = memory;
  for (const socket of machine.network.sockets) if (socket.pid === master) socket.pid = pid;
}

function signalWorker(world: World, machine: Machine, pid: number, signal: string): void {
  if (!['TERM', 'INT', 'QUIT', 'KILL'].includes(signal)) return;

  const parent = machine.processes[pid]?.ppid ?? 1;
  closeSocketsOf(machine, pid);
  delete machine.processes[pid];
  if (machine.processes[parent]?.daemon?.kind === 'nginx') addWorker(world, machine, parent);
}

export const withWorkers = (master: DaemonBehaviour): DaemonBehaviour => ({
  signal(world, machine, pid, signal) {
    if (machine.processes[pid]?.daemon?.role === 'worker') return signalWorker(world, machine, pid, signal);

    const worker = workerOf(machine, pid);
    if (worker !== undefined && signal === 'KILL') orphan(machine, pid, worker);
    master.signal(world, machine, pid, signal);
    if (worker !== undefined && signal !== 'KILL' && !machine.processes[pid]) delete machine.processes[worker];
  },
});
