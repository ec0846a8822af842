import { schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { JobResult, JobType, UnitJob } from '../../world/unit';
import type { World } from '../../world/world';
import { unitType } from '../unitfile';
import { findUnitFile } from '../unitload';
import { dependents, graphOf, type UnitGraph } from './dependencies';
import { forgetUnit } from './forget';
import { ensureState, isUp, loadStateOf, statusName, unitLog } from './state';

declare module '../../kernel/events' {
  interface EventMap {
    /** Runs the job queue again, because a finished job may have unblocked others. */
    'systemd.dispatch': { machine: string };
  }
}

/** How many results of finished systemd jobs are kept. */
const RESULTS_KEPT = 200;

/** Why a request was refused before any job was made. */
export type JobError =
  | { kind: 'not-found'; unit: string }
  | { kind: 'not-loaded'; unit: string }
  | { kind: 'masked'; unit: string }
  | { kind: 'bad-setting'; unit: string }
  | { kind: 'refused'; unit: string }
  | { kind: 'not-reloadable'; unit: string }
  | { kind: 'not-isolatable'; unit: string }
  | { kind: 'inactive'; unit: string };

export type JobRequest = { kind: 'job'; id: number } | { kind: 'done' } | { kind: 'error'; error: JobError };

/** The functions that start, stop and reload a unit of any type. `units.ts` implements them. */
export interface UnitActions {
  start(world: World, machine: Machine, unit: string): JobResult | 'running';
  stop(world: World, machine: Machine, unit: string): JobResult | 'running';
  reload(world: World, machine: Machine, unit: string): JobResult | 'running';
}

interface Plan {
  unit: string;
  type: JobType;
}

/**
 * Plans the jobs needed to start a unit and its dependencies. A dependency that fails to load is an error only if it is
 * required.
 */
function planStart(machine: Machine, graph: UnitGraph, unit: string, plans: Map<string, Plan>): JobError | null {
  if (plans.get(unit)?.type === 'start') return null;
  const load = loadStateOf(machine, unit);
  if (load === 'not-found') return { kind: 'not-found', unit };
  if (load === 'masked') return { kind: 'masked', unit };
  if (load === 'bad-setting') return { kind: 'bad-setting', unit };
  plans.set(unit, { unit, type: 'start' });
  for (const kind of ['Requires', 'BindsTo'] as const) {
    for (const other of graph.dependencies(machine, unit, kind)) {
      const error = planStart(machine, graph, other, plans);
      if (error) {
        plans.delete(unit);
        return error.kind === 'not-loaded' ? { kind: 'not-found', unit: other } : error;
      }
    }
  }
  for (const other of graph.dependencies(machine, unit, 'Requisite')) {
    if (!plans.has(other) && !isUp(entryOf(machine.units, other)))
      plans.set(other, { unit: other, type: 'verify-active' });
  }
  for (const other of graph.dependencies(machine, unit, 'Wants')) planStart(machine, graph, other, plans);
  for (const other of conflicting(machine, graph, unit)) {
    if (isUp(entryOf(machine.units, other)) || entryOf(machine.units, other)?.active === 'activating')
      planStop(machine, other, plans);
  }
  return null;
}

function conflicting(machine: Machine, graph: UnitGraph, unit: string): string[] {
  return [...graph.dependencies(machine, unit, 'Conflicts'), ...dependents(machine, unit, ['Conflicts'], graph)];
}

/** Plans the jobs needed to stop a unit and all active units that require it or are part of it. */
function planStop(machine: Machine, unit: string, plans: Map<string, Plan>): void {
  if (plans.get(unit)?.type === 'stop') return;
  plans.set(unit, { unit, type: 'stop' });
  for (const other of dependents(machine, unit, ['Requires', 'BindsTo', 'PartOf', 'Requisite'])) {
    const state = entryOf(machine.units, other);
    if (state && state.active !== 'inactive' && state.active !== 'failed') planStop(machine, other, plans);
  }
}

/** Plans the jobs needed to restart a unit and its running dependents. */
function planRestart(machine: Machine, graph: UnitGraph, unit: string, plans: Map<string, Plan>): JobError | null {
  const error = planStart(machine, graph, unit, plans);
  if (error) return error;
  const active = entryOf(machine.units, unit)?.active ?? 'inactive';
  if (active !== 'inactive' && active !== 'failed') {
    plans.set(unit, { unit, type: 'restart' });
  }
  for (const other of dependents(machine, unit, ['Requires', 'Requisite', 'BindsTo', 'PartOf'])) {
    if (isUp(entryOf(machine.units, other))) plans.set(other, { unit: other, type: 'restart' });
  }
  return null;
}

/** Queues the systemd jobs for a request. `unit` must be the canonical name, not an alias. */
export function enqueue(world: World, machine: Machine, unit: string, type: JobType): JobRequest {
  const graph = graphOf(machine);
  const plans = new Map<string, Plan>();
  if (type === 'stop') {
    if (!entryOf(machine.units, unit) && findUnitFile(machine, unit).kind === 'missing') {
      return { kind: 'error', error: { kind: 'not-loaded', unit } };
    }
    planStop(machine, unit, plans);
  } else if (type === 'reload') {
    const load = loadStateOf(machine, unit);
    if (load === 'not-found') return { kind: 'error', error: { kind: 'not-found', unit } };
    if (load === 'masked') return { kind: 'error', error: { kind: 'masked', unit } };
    if (!isUp(entryOf(machine.units, unit))) return { kind: 'error', error: { kind: 'inactive', unit } };
    plans.set(unit, { unit, type });
  } else {
    const error =
      type === 'restart' ? planRestart(machine, graph, unit, plans) : planStart(machine, graph, unit, plans);
    if (error) {
      // Load the unit briefly, because loading logs the bad setting to the journal.
      if (error.kind === 'bad-setting') {
        ensureState(world, machine, error.unit);
        forgetUnit(world, machine, error.unit);
      }
      return { kind: 'error', error };
    }
  }
  let anchor: number | null = null;
  for (const plan of plans.values()) {
    const id = addJob(world, machine, plan, plan.unit === unit);
    if (plan.unit === unit) anchor = id;
  }
  return anchor === null ? { kind: 'done' } : { kind: 'job', id: anchor };
}

/**
 * Queues a job or merges it with an existing one. Returns the job's id, or null if the unit is already in the requested
 * state.
 */
function addJob(world: World, machine: Machine, plan: Plan, wanted: boolean): number | null {
  const present = findJob(machine, (job) => job.unit === plan.unit);
  if (present) {
    if (present.type === plan.type || (present.type === 'restart' && plan.type === 'start')) {
      present.wanted ||= wanted;
      return present.id;
    }
    finishJob(world, machine, present, 'canceled');
  }
  const state = entryOf(machine.units, plan.unit);
  if (plan.type === 'start' && isUp(state)) return null;
  if (plan.type === 'stop' && (!state || state.active === 'inactive' || state.active === 'failed')) return null;
  ensureState(world, machine, plan.unit);
  const job: UnitJob = { id: machine.nextJob++, unit: plan.unit, type: plan.type, state: 'waiting', wanted };
  machine.jobs.push(job);
  return job.id;
}

/** Searches the plain queue, since searching its draft would make a draft of each job. Valid until a job finishes. */
function findJob(machine: Machine, matches: (job: UnitJob) => boolean): UnitJob | undefined {
  const at = plain(machine.jobs).findIndex(matches);
  return at < 0 ? undefined : machine.jobs[at];
}

/** Whether a job stops its unit. A restart job does until the unit has stopped, and then becomes a start job. */
const isStopping = ({ type }: UnitJob) => type === 'stop' || type === 'restart';

/** Whether a job has to wait for another one. */
function waitsFor(machine: Machine, graph: UnitGraph, job: UnitJob, other: UnitJob): boolean {
  if (isStopping(job)) return isStopping(other) && graph.isBefore(machine, job.unit, other.unit);
  return (
    graph.isBefore(machine, other.unit, job.unit) ||
    (isStopping(other) && graph.isBefore(machine, job.unit, other.unit))
  );
}

/** Whether a unit's start must wait because the unit is still stopping or is waiting for `RestartSec=`. */
function isStartDelayed(machine: Machine, unit: string): boolean {
  const state = entryOf(machine.units, unit);
  return state?.active === 'deactivating' || state?.sub === 'auto-restart';
}

/** Runs every queued job that is not blocked, until only blocked and running jobs remain. */
export function dispatch(world: World, machine: Machine, actions: UnitActions): void {
  for (;;) {
    const jobs = plain(machine.jobs);
    if (!jobs.some(({ state }) => state === 'waiting')) return;
    const graph = graphOf(machine);
    const ready = jobs.find(
      (job) =>
        job.state === 'waiting' &&
        !jobs.some((other) => other.id !== job.id && waitsFor(machine, graph, job, other)) &&
        !(job.type === 'start' && isStartDelayed(machine, job.unit)),
    );
    if (!ready) return;
    const job = machine.jobs[jobs.indexOf(ready)];
    if (!job) return;
    runJob(world, machine, job, actions);
  }
}

function runJob(world: World, machine: Machine, job: UnitJob, actions: UnitActions): void {
  job.state = 'running';
  const unit = job.unit;
  const id = job.id;
  const up = entryOf(machine.units, unit)?.active;
  let result: JobResult | 'running';
  if (job.type === 'restart') {
    const stopped = up === 'inactive' || up === 'failed' ? 'done' : actions.stop(world, machine, unit);
    if (stopped === 'running') return;
    const restart = findJob(machine, (candidate) => candidate.id === id);
    if (restart) restart.type = 'start';
    result = actions.start(world, machine, unit);
  } else if (job.type === 'verify-active') result = isUp(entryOf(machine.units, unit)) ? 'done' : 'failed';
  else if (job.type === 'stop') result = actions.stop(world, machine, unit);
  else if (job.type === 'reload') result = actions.reload(world, machine, unit);
  else result = isUp(entryOf(machine.units, unit)) ? 'done' : actions.start(world, machine, unit);
  if (result === 'running') return;
  const still = findJob(machine, (candidate) => candidate.id === id);
  if (still) finishJob(world, machine, still, result);
}

/** Finishes a job. If a start failed, the start jobs of the units that require it fail too. */
export function finishJob(world: World, machine: Machine, job: UnitJob, result: JobResult): void {
  const { id, unit, type } = job;
  // Copies, because what a transaction assigns is changed in place.
  machine.jobs = plain(machine.jobs)
    .filter((other) => other.id !== id)
    .map((other) => ({ ...other }));
  machine.jobResults[id] = result;
  const old = id - RESULTS_KEPT;
  if (machine.jobResults[old]) delete machine.jobResults[old];
  schedule(
    world,
    0,
    'systemd.dispatch',
    { machine: machine.name },
    { machine: machine.name, key: `systemd.dispatch:${machine.name}` },
  );
  if (type !== 'start' && type !== 'verify-active') return;
  if (result === 'done' || result === 'canceled' || result === 'skipped') return;
  for (const other of dependents(machine, unit, ['Requires', 'BindsTo', 'Requisite'])) {
    // A start that has begun goes on, although its job fails.
    const start = findJob(machine, (candidate) => candidate.unit === other && candidate.type === 'start');
    if (!start) continue;
    unitLog(world, machine, other, `Dependency failed for ${statusName(machine, other)}.`, 4);
    unitLog(world, machine, other, `${other}: Job ${other}/start failed with result 'dependency'.`, 5);
    finishJob(world, machine, start, 'dependency');
  }
}

/** Ends the running job of a unit, of the given type when one is given. */
export function finishUnitJob(world: World, machine: Machine, unit: string, result: JobResult, type?: JobType): void {
  const job = findJob(
    machine,
    (candidate) =>
      candidate.unit === unit && candidate.state === 'running' && (type === undefined || candidate.type === type),
  );
  if (job) finishJob(world, machine, job, result);
}

/** Returns the journal message for a started unit, such as `Reached target …` or `Listening on …`. */
export function startedMessage(machine: Machine, unit: string): string {
  const name = statusName(machine, unit);
  switch (unitType(unit)) {
    case 'target':
      return `Reached target ${name}.`;
    case 'socket':
      return `Listening on ${name}.`;
    case 'mount':
      return `Mounted ${name}.`;
    case 'slice':
      return `Created slice ${name}.`;
    default:
      return `Started ${name}.`;
  }
}

export function stoppedMessage(machine: Machine, unit: string): string {
  const name = statusName(machine, unit);
  switch (unitType(unit)) {
    case 'target':
      return `Stopped target ${name}.`;
    case 'socket':
      return `Closed ${name}.`;
    case 'mount':
      return `Unmounted ${name}.`;
    case 'slice':
      return `Removed slice ${name}.`;
    default:
      return `Stopped ${name}.`;
  }
}
