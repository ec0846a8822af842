/** stockd, the small web service of the lab own-agent. Its twin for real machines is test/integration/own-agents/stockd.c. */
import { type EventHandlers, schedule } from '../../kernel/events';
import { entryOf } from '../../kernel/records';
import { byteLength } from '../../machine/bytes';
import type { DaemonBehaviour } from '../../machine/daemon';
import { removeFileIfThere } from '../../machine/files';
import { logTo } from '../../machine/log';
import { unitProcessEnded } from '../../machine/units';
import type { HttpResponder } from '../../network/http';
import { closeSocketsOf, listen } from '../../network/sockets';
import { defaultAction, isSignalName } from '../../shell/signals';
import type { Machine } from '../../world/machine';
import type { ServiceEnd } from '../../world/unit';
import type { World } from '../../world/world';
import { recall, receiver, remember } from '../frontend/server';

declare module '../../kernel/events' {
  interface EventMap {
    /** stockd has loaded its data, or has saved it. */
    'stockd.step': { machine: string; pid: number };
  }
}

export const STOCKD = 'stockd';
export const DEFAULT_PID_FILE = '/run/stockd.pid';

const LOAD_MS_PER_LINE = 1000;
const SAVE_MS = 2000;

interface Instance {
  port: number;
  data: string;
  /** Absent for the default. */
  pidFile?: string;
}

interface Memory extends Instance {
  phase: 'loading' | 'serving' | 'saving';
  /** When the loading or saving is over. */
  due: number;
  /** The signal that arrived while it was suspended. */
  pending?: string;
}

function log(world: World, machine: Machine, pid: number, message: string): void {
  logTo(world, machine, { identifier: STOCKD, pid, unit: machine.processes[pid]?.unit, message });
}

function enter(world: World, machine: Machine, pid: number, memory: Omit<Memory, 'due'>, ms: number): void {
  remember(machine, pid, { ...memory, due: world.now + ms });
  schedule(world, ms, 'stockd.step', { machine: machine.name, pid }, { machine: machine.name });
}

/** Makes a new process a stockd, which opens its port only when it has loaded its data. */
export function beginLoading(world: World, machine: Machine, pid: number, instance: Instance): void {
  const record = machine.processes[pid];
  if (record) record.daemon = { kind: STOCKD, role: 'main' };

  const lines = instance.data.split('\n').length - 1;
  log(world, machine, pid, `loading ${lines} items`);
  enter(world, machine, pid, { ...instance, phase: 'loading' }, lines * LOAD_MS_PER_LINE);
}

function end(world: World, machine: Machine, pid: number, how: ServiceEnd): void {
  closeSocketsOf(machine, pid);
  unitProcessEnded(world, machine.name, pid, how);
  delete machine.processes[pid];
}

function step(world: World, machine: Machine, pid: number): void {
  const record = machine.processes[pid];
  const memory = record?.daemon?.kind === STOCKD ? recall<Memory>(machine, pid) : undefined;
  if (!record || !memory || record.state === 'T' || memory.phase === 'serving' || world.now < memory.due) return;

  if (memory.phase === 'saving') {
    log(world, machine, pid, 'stopped');
    removeFileIfThere(machine, memory.pidFile ?? DEFAULT_PID_FILE, world.epoch + world.now);
    end(world, machine, pid, { kind: 'exited', status: 0 });
    return;
  }

  const { port } = memory;
  if (listen(machine, { protocol: 'tcp', address: '0.0.0.0', port, process: STOCKD, pid, unit: record.unit })) {
    remember(machine, pid, { ...memory, phase: 'serving' });
    log(world, machine, pid, `listening on port ${port}`);
    return;
  }

  log(world, machine, pid, `cannot listen on port ${port}: Address already in use`);
  end(world, machine, pid, { kind: 'exited', status: 1 });
}

function signal(world: World, machine: Machine, pid: number, name: string): void {
  const memory = recall<Memory>(machine, pid);
  if (!memory || name === 'HUP' || (isSignalName(name) && defaultAction(name) !== 'end')) return;

  if (name !== 'TERM' && name !== 'INT') end(world, machine, pid, { kind: 'signal', signal: name });
  else if (memory.phase !== 'saving') {
    closeSocketsOf(machine, pid);
    enter(world, machine, pid, { ...memory, phase: 'saving' }, SAVE_MS);
  }
}

export const daemon: DaemonBehaviour = {
  signal,
  signalWhileSuspended(machine, pid, name) {
    if (name !== 'HUP') remember(machine, pid, { ...recall<Memory>(machine, pid), pending: name });
  },
  suspended(world, machine) {
    for (const { pid, state, daemon: part } of Object.values(machine.processes)) {
      const recalled = part?.kind === STOCKD && state !== 'T' ? recall<Memory>(machine, pid) : undefined;
      if (!recalled) continue;

      const { pending, ...memory } = recalled;
      remember(machine, pid, memory);
      if (pending) signal(world, machine, pid, pending);
      step(world, machine, pid);
    }
  },
};

export const handlers: EventHandlers = {
  'stockd.step': (world, { machine: name, pid }) => {
    const machine = entryOf(world.machines, name);
    if (machine) step(world, machine, pid);
  },
};

export const respond: HttpResponder = (world, name, request) => {
  const data = receiver<Memory>(world, name, request)?.config.data;
  if (data === undefined) return null;

  const page = entryOf({ '/': data, '/health': 'OK\n' }, request.path);
  const body = page ?? 'Not found\n';
  return {
    ...(page === undefined ? { status: 404, reason: 'Not Found' } : { status: 200, reason: 'OK' }),
    headers: { 'Content-Type': 'text/plain', 'Content-Length': String(byteLength(body)), Connection: 'close' },
    body: request.method === 'HEAD' ? '' : body,
  };
};
