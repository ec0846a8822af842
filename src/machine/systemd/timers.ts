import { cancelEvent, schedule } from '../../kernel/events';
import { randomInteger } from '../../kernel/random';
import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { JobResult, TimerState } from '../../world/unit';
import type { World } from '../../world/world';
import { DAY, MINUTE } from '../duration';
import { makeDirectory, peekInode, writeFile } from '../files';
import { graphOf } from './dependencies';
import { forgetUnit } from './forget';
import { ensureState, loadStateOf, setActive, statusName, unitDefinition, unitLog, unitNames } from './state';
import { isInactive, openDeadlines } from './timer-deadlines';

declare module '../../kernel/events' {
  interface EventMap {
    /** A timer unit elapses. */
    'unit.elapse': { machine: string; unit: string };
  }
}

/** The unit that a timer, path or socket unit starts. */
export function triggeredUnit(machine: Machine, unit: string): string | undefined {
  return graphOf(machine).dependencies(machine, unit, 'Triggers')[0];
}

/** Starts a timer unit. */
export function startTimer(world: World, machine: Machine, unit: string): JobResult {
  const state = ensureState(world, machine, unit);
  const trigger = triggeredUnit(machine, unit) ?? '';
  if (loadStateOf(machine, trigger) !== 'loaded') {
    unitLog(world, machine, unit, `${unit}: Refusing to start, unit ${trigger} to trigger not loaded.`, 3);
    unitLog(world, machine, unit, `Failed to start ${statusName(machine, unit)}.`, 3);
    return 'failed';
  }
  // Load the triggered unit, whose state systemd keeps while a timer refers to it.
  ensureState(world, machine, trigger);
  state.timer = { last: stampOf(world, machine, unit), next: null };
  setActive(world, machine, unit, 'active', 'waiting');
  unitLog(world, machine, unit, `Started ${statusName(machine, unit)}.`);
  scheduleElapse(world, machine, unit, state.timer);
  return 'done';
}

export function stopTimer(world: World, machine: Machine, unit: string): void {
  cancelEvent(world, elapseKey(machine, unit));
  delete entryOf(machine.units, unit)?.timer;
}

/** Schedules a timer's next elapse, or retires the timer if there is none. */
function scheduleElapse(world: World, machine: Machine, unit: string, timer: TimerState): void {
  const state = ensureState(world, machine, unit);
  const definition = unitDefinition(machine, unit);
  const service = entryOf(machine.units, triggeredUnit(machine, unit) ?? '');
  const deadlines = openDeadlines(world, machine, definition, state, service);
  const key = elapseKey(machine, unit);

  if (deadlines.length > 0) {
    const delay = definition.span('Timer', 'RandomizedDelaySec', 0) ?? 0;
    const due = Math.min(...deadlines) + (delay > 0 ? randomInteger(world, 0, delay) : 0);
    timer.next = world.epoch + due;
    state.sub = 'waiting';
    const accuracy = definition.span('Timer', 'AccuracySec', MINUTE) ?? DAY;
    const wait = due > world.now ? nextTick(machine, due, accuracy) - world.now : 0;
    schedule(world, wait, 'unit.elapse', { machine: machine.name, unit }, { machine: machine.name, key });
  } else if (definition.flag('Timer', 'RemainAfterElapse', true) || !isInactive(service)) {
    cancelEvent(world, key);
    timer.next = null;
    state.sub = 'elapsed';
  } else {
    retire(world, machine, unit);
  }
}

/** `AccuracySec=` allows any stable position in its window. Ours is the next multiple of it since the boot. */
function nextTick({ bootedAt }: Machine, time: number, accuracy: number): number {
  const tick = Math.max(1, Math.floor(accuracy));
  return bootedAt + Math.ceil((time - bootedAt) / tick) * tick;
}

/** Unloads a spent timer, and its service if nothing else refers to it. */
function retire(world: World, machine: Machine, unit: string): void {
  const service = triggeredUnit(machine, unit);
  stopTimer(world, machine, unit);
  setActive(world, machine, unit, 'inactive', 'dead');
  unitLog(world, machine, unit, `${unit}: Deactivated successfully.`);
  forgetUnit(world, machine, unit);
  if (service) forgetUnit(world, machine, service);
}

/** Marks a timer as elapsed and returns the unit to start. Returns undefined if the timer is no longer active. */
export function elapse(world: World, machine: Machine, unit: string): string | undefined {
  const state = entryOf(machine.units, unit);
  if (!state?.timer || state.active !== 'active') return undefined;
  state.timer.last = world.epoch + world.now;
  state.timer.next = null;
  state.sub = 'running';
  if (unitDefinition(machine, unit).flag('Timer', 'Persistent', false)) writeStamp(world, machine, unit);
  return triggeredUnit(machine, unit);
}

/** Reschedules the timers that trigger a unit, after that unit has started or stopped. */
export function rearmTimers(world: World, machine: Machine, trigger: string): void {
  for (const unit of unitNames(machine)) {
    if (!unit.endsWith('.timer')) continue;
    const state = entryOf(machine.units, unit);
    if (!state?.timer || state.active !== 'active') continue;
    const isDue = state.sub === 'running' ? isInactive(entryOf(machine.units, trigger)) : countsFromUnit(machine, unit);
    if (isDue && triggeredUnit(machine, unit) === trigger) scheduleElapse(world, machine, unit, state.timer);
  }
}

function countsFromUnit(machine: Machine, unit: string): boolean {
  const definition = unitDefinition(machine, unit);
  return definition.all('Timer', 'OnUnitActiveSec').length + definition.all('Timer', 'OnUnitInactiveSec').length > 0;
}

const stampPath = (unit: string) => `/var/lib/systemd/timers/stamp-${unit}`;

/** Returns when a timer with `Persistent=` last elapsed, even in an earlier boot. Returns null for other timers. */
function stampOf(world: World, machine: Machine, unit: string): number | null {
  if (!unitDefinition(machine, unit).flag('Timer', 'Persistent', false)) return null;
  const stamp = peekInode(machine, stampPath(unit));
  if (stamp?.kind === 'file') return stamp.mtime;
  writeStamp(world, machine, unit);
  return null;
}

function writeStamp(world: World, machine: Machine, unit: string): void {
  const time = world.epoch + world.now;
  if (!peekInode(machine, '/var/lib/systemd/timers'))
    makeDirectory(machine, '/var/lib/systemd/timers', { time, parents: true });
  writeFile(machine, stampPath(unit), '', { time });
}

function elapseKey(machine: Machine, unit: string): string {
  return `unit.elapse:${machine.name}:${unit}`;
}
