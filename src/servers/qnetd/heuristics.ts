/** Heuristics: commands on a node whose success counts where partitions are equal. The shell runs them beside the world. */
import { cancelEvent, schedule } from '../../kernel/events';
import type { ServiceEnd } from '../../machine/service';
import { addProcess } from '../../machine/systemd/processes';
import { splitWords } from '../../machine/systemd/split-words';
import type { HeuristicsOccasion } from '../../world/qdevice';
import type { UnitExecution } from '../../world/unit';
import type { World } from '../../world/world';
import { QDEVICE_UNIT, type QdeviceMachine } from './machine';

declare module '../../kernel/events' {
  interface EventMap {
    /** Heuristics have had their time, or it is time for them. */
    'qdevice.heuristics': { machine: string; stage: 'timeout' | 'regular' };
  }
}

/** Tells which run a command belongs to. */
const RUN = 'QDEVICE_RUN';

const timerKey = (name: string, stage: string) => `qdevice.heuristics.${stage}/${name}`;

/** Starts all commands at once. False: there are none. A run that isn't through yet is forgotten. */
export function beginHeuristics(world: World, machine: QdeviceMachine, occasion: HeuristicsOccasion): boolean {
  const { qdevice, name } = machine;
  const { heuristics } = qdevice.settings;
  if (heuristics === null) return false;
  killRest(machine);
  const commands = Object.values(heuristics.commands);
  // No other process of this boot has it.
  const number = machine.nextPid;
  qdevice.trial = { number, occasion, left: commands.length, hasFailed: false };
  for (const command of commands) {
    const pid = addProcess(world, machine, { command, unit: QDEVICE_UNIT, ppid: qdevice.pid });
    const record = machine.processes[pid];
    if (!record) continue;
    record.execute = {
      unit: QDEVICE_UNIT,
      argv: splitWords(command),
      env: { PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin', [RUN]: String(number) },
      cwd: '/',
      user: 'root',
    };
  }
  const limit = occasion === 'membership' ? heuristics.syncTimeout : heuristics.timeout;
  const options = { key: timerKey(name, 'timeout'), machine: name };
  schedule(world, limit, 'qdevice.heuristics', { machine: name, stage: 'timeout' }, options);
  return true;
}

/** One of the commands has ended. Gives what they were run for when it was the last. */
export function heuristicsEnded(
  world: World,
  machine: QdeviceMachine,
  execute: UnitExecution,
  how: ServiceEnd,
): HeuristicsOccasion | null {
  const { trial } = machine.qdevice;
  if (!trial || execute.env[RUN] !== String(trial.number)) return null;
  trial.left--;
  if (how.kind !== 'exited' || how.status !== 0) trial.hasFailed = true;
  return trial.left > 0 ? null : conclude(world, machine);
}

/** Commands that take too long have failed. */
export function heuristicsTimedOut(world: World, machine: QdeviceMachine): HeuristicsOccasion | null {
  const { trial } = machine.qdevice;
  if (!trial) return null;
  trial.hasFailed = true;
  killRest(machine);
  return conclude(world, machine);
}

function killRest({ qdevice, processes }: QdeviceMachine): void {
  const number = qdevice.trial?.number;
  if (number === undefined) return;
  for (const process of Object.values(processes))
    if (process.execute?.env[RUN] === String(number)) process.signals = ['KILL'];
}

function conclude(world: World, machine: QdeviceMachine): HeuristicsOccasion | null {
  const { qdevice, name } = machine;
  const { trial } = qdevice;
  if (!trial) return null;
  cancelEvent(world, timerKey(name, 'timeout'));
  qdevice.heuristics = trial.hasFailed ? 'fail' : 'pass';
  qdevice.results = { ...qdevice.results, [trial.occasion]: qdevice.heuristics };
  delete qdevice.trial;
  return trial.occasion;
}

/** With mode `on` they run at regular times too. */
export function waitForNext(world: World, { name, qdevice }: QdeviceMachine): void {
  const { heuristics } = qdevice.settings;
  if (heuristics?.mode !== 'on') return;
  const options = { key: timerKey(name, 'regular'), machine: name };
  schedule(world, heuristics.interval, 'qdevice.heuristics', { machine: name, stage: 'regular' }, options);
}

export function forgetHeuristics(world: World, name: string): void {
  for (const stage of ['timeout', 'regular']) cancelEvent(world, timerKey(name, stage));
}
