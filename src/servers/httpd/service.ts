import { type EventHandlers, schedule } from '../../kernel/events';
import { entryOf } from '../../kernel/records';
import type { DaemonBehaviour } from '../../machine/daemon';
import { profileOf } from '../../machine/distribution/profile';
import { normalizePath } from '../../machine/files';
import { logTo } from '../../machine/log';
import type { ServiceBehaviour, ServiceTable } from '../../machine/service';
import { serviceExited } from '../../machine/units';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { orphanWorkers, reloadHttpd, startHttpd, stopHttpd, workerGone } from './server';

declare module '../../kernel/events' {
  interface EventMap {
    /** A server that was told to end has ended its workers. */
    'httpd.end': { machine: string; pid: number; signal: 'TERM' | 'WINCH' };
  }
}

/** From the signal to the end of all processes. */
const END_MS = 20;

/** From the start of the main process to its word that it is ready. */
const READY_MS = 180;
/** A graceful end waits for the workers. */
const STOP_MS = 1100;

function unitOf(machine: Machine): string {
  return `${profileOf(machine).httpd.name}.service`;
}

function configPath(machine: Machine, command: string): string {
  const { config, root } = profileOf(machine).httpd;
  return normalizePath(/ -f ?(\S+)/.exec(command)?.[1] ?? config, root);
}

/** The web server as its unit runs it. */
const service: ServiceBehaviour = {
  options: / -[Df] ?\S+/g,
  start(world, machine, pid) {
    const { name } = profileOf(machine).httpd;
    const unit = unitOf(machine);
    const say = (message: string) => logTo(world, machine, { identifier: name, pid, unit, message });
    const main = machine.processes[pid];
    // Debian's unit runs a script, which starts the server.
    if (main) main.command = main.command.replace('/usr/sbin/apachectl start', `/usr/sbin/${name} -k start`);
    const command = main?.command ?? '';
    const defines = [...new Set(['FOREGROUND', ...(command.match(/(?<= -D ?)\S+/g) ?? [])])];
    const begun = startHttpd(world, machine, {
      command,
      config: configPath(machine, command),
      defines,
      unit,
      mainPid: pid,
    });
    const text = begun.kind === 'failed' ? begun.text : begun.warning;
    for (const line of text.split('\n')) if (line !== '') say(line);
    if (begun.kind === 'failed') return { kind: 'failed', status: 1, after: 40 };
    const ports = begun.config.listen.map(({ port }) => port);
    say(`Server configured, listening on: port ${[...new Set(ports)].join(', ')}`);
    return { kind: 'starting', readyAfter: READY_MS };
  },
  stop(world, machine) {
    const main = entryOf(machine.units, unitOf(machine))?.mainPid ?? 0;
    // New connections are refused at once; the rest of the stop is the workers'.
    stopHttpd(world, machine, main, 'WINCH');
    return STOP_MS;
  },
  ended() {},
};

/** Signals to the server's processes, whoever started it. */
const daemon: DaemonBehaviour = {
  signal(world, machine, pid, signal) {
    const process = machine.processes[pid];
    if (!process?.daemon || process.daemon.ending) return;
    if (process.daemon.role === 'worker') {
      if (!['HUP', 'USR1', 'WINCH', 'CHLD', 'URG', 'ALRM'].includes(signal)) workerGone(world, machine, pid);
      return;
    }
    if (signal === 'HUP' || signal === 'USR1') {
      reloadHttpd(world, machine, pid, configPath(machine, process.command));
      return;
    }
    if (['CHLD', 'ALRM', 'USR2'].includes(signal)) return;
    endMain(world, machine, pid, signal);
  },
};

/** The main process ends: in order on TERM, INT and WINCH, at once on anything else. */
function endMain(world: World, machine: Machine, pid: number, signal: string): void {
  const record = machine.processes[pid];
  if (signal === 'TERM' || signal === 'INT' || signal === 'WINCH') {
    if (record?.daemon) record.daemon.ending = true;
    const how = signal === 'WINCH' ? 'WINCH' : 'TERM';
    schedule(world, END_MS, 'httpd.end', { machine: machine.name, pid, signal: how }, { machine: machine.name });
    return;
  }
  const unit = record?.unit ?? null;
  orphanWorkers(machine, pid);
  if (unit !== null && entryOf(machine.units, unit)?.mainPid === pid)
    serviceExited(world, machine.name, unit, { kind: 'signal', signal });
}

export const handlers: EventHandlers = {
  'httpd.end': (world, { machine: name, pid, signal }) => {
    const machine = entryOf(world.machines, name);
    const record = machine?.processes[pid];
    if (!machine || !record?.daemon?.ending) return;
    const { unit } = record;
    stopHttpd(world, machine, pid, signal);
    if (unit !== null && entryOf(machine.units, unit)?.mainPid === pid)
      serviceExited(world, name, unit, { kind: 'exited', status: 0 });
  },
};

export const services: ServiceTable = { 'httpd.service': service, 'apache2.service': service };

export const daemons = { httpd: daemon };
