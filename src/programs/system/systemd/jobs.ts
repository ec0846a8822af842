import { graphOf } from '../../../machine/systemd/dependencies';
import type { JobError } from '../../../machine/systemd/jobs';
import { canReload } from '../../../machine/systemd/stages';
import { loadStateOf, realUnitName, unitDefinition } from '../../../machine/systemd/state';
import { isActive, requestJob } from '../../../machine/units';
import type { Process } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { JobResult, JobType } from '../../../world/unit';
import type { World } from '../../../world/world';
import { authorized, type Call, unitNames } from './call';
import { jobFailure } from './job-failure';
import { needsReload, reloadWarning } from './reload';

/** What systemd says when it refuses a job; exit status beside it. */
export function refusal(error: JobError, verb: string): { text: string; status: number } {
  switch (error.kind) {
    case 'not-found':
      return { text: `Unit ${error.unit} not found.`, status: 5 };
    case 'not-loaded':
      return { text: `Unit ${error.unit} not loaded.`, status: 5 };
    case 'masked':
      return { text: `Unit ${error.unit} is masked.`, status: 1 };
    case 'bad-setting':
      return { text: `Unit ${error.unit} has a bad unit file setting.`, status: 1 };
    case 'inactive':
      return { text: `${error.unit} is not active, cannot ${verb}.`, status: 1 };
    case 'not-reloadable':
      return { text: `Job type reload is not applicable for unit ${error.unit}.`, status: 3 };
    case 'not-isolatable':
      return { text: 'Operation refused, unit may not be isolated.', status: 4 };
    case 'refused':
      return {
        text: `Operation refused, unit ${error.unit} may be requested by dependency only (it is configured to refuse manual start/stop).`,
        status: 4,
      };
  }
}

interface Pending {
  unit: string;
  job: number;
}

/** The type of job that a verb makes for a unit in its present state; null: nothing to do. */
function jobType(verb: string, process: Process, unit: string): JobType | null {
  const active = isActive(process.machine, unit);
  switch (verb) {
    case 'start':
    case 'isolate':
      return 'start';
    case 'stop':
      return 'stop';
    case 'restart':
      return 'restart';
    case 'try-restart':
    case 'condrestart':
      return active ? 'restart' : null;
    case 'reload':
      return 'reload';
    case 'reload-or-restart':
    case 'force-reload':
      return active && isReloadable(process, unit) ? 'reload' : 'restart';
    case 'try-reload-or-restart':
      if (!active) return null;
      return isReloadable(process, unit) ? 'reload' : 'restart';
    default:
      return null;
  }
}

function isReloadable(process: Process, unit: string): boolean {
  return canReload(process.machine, unit);
}

/** `start`, `stop`, `restart` and their like: makes the jobs and waits for them. */
export async function changeUnits(call: Call): Promise<number> {
  if (call.process.env.SYSTEMD_OFFLINE === '1') {
    await call.process.stderr.write(`Running in chroot, ignoring command '${call.verb}'\n`);
    return 0;
  }
  const { process, verb, options } = call;
  const pending: Pending[] = [];
  let status = 0;
  for (const name of unitNames(call)) {
    if (!(await authorized(call, `${verb} ${name}`))) {
      if (!options.has('no-ask-password'))
        await process.stderr.write(`See system logs and 'systemctl status ${name}' for details.\n`);
      status = 1;
      continue;
    }
    const unit = realUnitName(process.machine, name);
    if (needsReload(process.machine, unit) && !options.has('no-warn')) await process.stderr.write(reloadWarning(unit));
    const type = jobType(verb, process, unit);
    if (type === null) continue;
    const error = await request(process, unit, type, pending, verb === 'isolate');
    if (error) {
      const { text, status: code } = refusal(error, verb);
      const lead = error.kind === 'inactive' ? '' : `Failed to ${verb === 'isolate' ? 'start' : verb} ${name}: `;
      await process.stderr.write(`${lead}${text}\n`);
      if (['bad-setting', 'refused', 'not-isolatable'].includes(error.kind) && !options.has('quiet'))
        await process.stderr.write(`See system logs and 'systemctl status ${name}' for details.\n`);
      status = code;
    }
  }
  if (options.has('no-block')) return status;
  status = (await finish(process, pending)) || status;
  if (verb === 'stop' && !options.has('quiet')) for (const name of unitNames(call)) await warnOfTriggers(process, name);
  return status;
}

/** A socket or a timer that is still active undoes a stop. */
async function warnOfTriggers({ machine, stderr }: Process, name: string): Promise<void> {
  if (loadStateOf(machine, realUnitName(machine, name)) !== 'loaded') return;
  const graph = graphOf(machine);
  const triggers = Object.keys(machine.units).filter(
    (other) => isActive(machine, other) && graph.dependencies(machine, other, 'Triggers').includes(name),
  );
  if (triggers.length > 0)
    await stderr.write(`Warning: Stopping ${name}, but it can still be activated by:\n  ${triggers.join('\n  ')}\n`);
}

/** Whether only other units may start or stop it. */
function refusesUsers(machine: Machine, unit: string, type: JobType): boolean {
  const definition = unitDefinition(machine, unit);
  const refuses = (name: string) => definition.flag('Unit', name, false);
  if (type === 'stop') return refuses('RefuseManualStop');
  return refuses('RefuseManualStart') || (type === 'restart' && refuses('RefuseManualStop'));
}

/** Makes one job. Gives why it was refused, if it was. */
async function request(
  process: Process,
  unit: string,
  type: JobType,
  pending: Pending[],
  isolate: boolean,
): Promise<JobError | null> {
  if (type === 'reload' && isActive(process.machine, unit) && !canReload(process.machine, unit)) {
    return { kind: 'not-reloadable', unit };
  }
  if (refusesUsers(process.machine, unit, type)) return { kind: 'refused', unit };
  const known = loadStateOf(process.machine, unit) === 'loaded';
  if (isolate && known && !unitDefinition(process.machine, unit).flag('Unit', 'AllowIsolate', false)) {
    return { kind: 'not-isolatable', unit };
  }
  const answer = process.transact((world) => {
    if (isolate) stopOthers(world, process.machineName, unit);
    return requestJob(world, process.machineName, unit, type);
  });
  if (answer.kind === 'error') return answer.error;
  if (answer.kind === 'job') pending.push({ unit, job: answer.id });
  return null;
}

/** Stops what a target doesn't pull in, as `isolate` does. */
function stopOthers(world: World, machineName: string, target: string): void {
  const machine = world.machines[machineName];
  if (!machine) return;
  const graph = graphOf(machine);
  const keep = new Set<string>();
  const visit = (unit: string) => {
    if (keep.has(unit)) return;
    keep.add(unit);
    for (const kind of ['Requires', 'Wants', 'BindsTo'] as const)
      graph.dependencies(machine, unit, kind).forEach(visit);
  };
  visit(target);
  for (const unit of Object.keys(machine.units)) {
    const type = unit.slice(unit.lastIndexOf('.') + 1);
    if (!keep.has(unit) && (type === 'service' || type === 'target') && isActive(machine, unit)) {
      requestJob(world, machineName, unit, 'stop');
    }
  }
}

/** Waits for jobs and says how they ended. */
export async function finish(process: Process, pending: readonly Pending[]): Promise<number> {
  let status = 0;
  for (const { unit, job } of pending) {
    const result = await process.until((world): JobResult | undefined => {
      const machine = world.machines[process.machineName];
      return machine?.jobResults[job] ?? (machine?.jobs.some(({ id }) => id === job) ? undefined : 'canceled');
    });
    if (result === undefined || result === 'done' || result === 'skipped') continue;
    status = 1;
    await process.stderr.write(jobFailure(process.machine, unit, result));
  }
  return status;
}
