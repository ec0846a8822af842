/** A cluster node that runs corosync-qdevice. */
import type { CorosyncMachine } from '../../corosync/nodes';
import type { Machine } from '../../world/machine';
import type { QdeviceState } from '../../world/qdevice';

export const QDEVICE_UNIT = 'corosync-qdevice.service';

export type QdeviceMachine = CorosyncMachine & { qdevice: QdeviceState };

export function hasQdevice(machine: Machine | undefined): machine is QdeviceMachine {
  return machine?.qdevice !== undefined && machine.corosync !== null;
}

/** Whether a process gets no processor time, because of SIGSTOP or because its machine is paused. */
export const isSuspended = ({ power, processes }: Machine, pid: number): boolean =>
  power === 'paused' || processes[pid]?.state === 'T';

/** As recorded, the daemon also falls silent when only corosync is suspended. */
export const isStalled = (machine: QdeviceMachine): boolean =>
  isSuspended(machine, machine.qdevice.pid) || isSuspended(machine, machine.corosync.pid);
