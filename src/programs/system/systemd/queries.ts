import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { profileOf } from '../../../machine/distribution/profile';
import { lookup, makeSymlink, readFileIfThere, removeFileIfThere } from '../../../machine/files';
import { forgetUnit } from '../../../machine/systemd/forget';
import { processName, unitProcesses } from '../../../machine/systemd/processes';
import { realUnitName, unitLog } from '../../../machine/systemd/state';
import { dropInPaths, findUnitFile } from '../../../machine/unitload';
import { killProcess, reloadDaemon } from '../../../machine/units';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { exitWith, failWith } from '../../kit/errors';
import { warn } from '../../kit/program';
import { table } from '../../kit/table';
import { plain } from '../../kit/table-styles';
import { authorized, type RunVerb, unitNames } from './call';
import { isRealProperty } from './property-names';
import { unitProperties } from './show';
import { dot, neededBy, needs } from './status';
import { systemState } from './statusverb';

export const cat: RunVerb = async (call) => {
  const { process } = call;
  let status = 0;
  let first = true;
  for (const name of unitNames(call)) {
    const found = findUnitFile(process.machine, name);
    if (found.kind === 'missing') {
      await process.stderr.write(`No files found for ${name}.\n`);
      status = 1;
      continue;
    }
    let text = first ? '' : '\n';
    first = false;
    if (found.kind === 'masked') text += `# Unit ${name} is masked.\n`;
    else {
      text += `# ${found.path}\n${found.text}`;
      for (const path of dropInPaths(process.machine, found.name)) {
        text += `\n# ${path}\n${readFileIfThere(process.machine, path) ?? ''}`;
      }
    }
    await process.stdout.write(text);
  }
  return status;
};

export const show: RunVerb = async (call) => {
  const { process, options } = call;
  const wanted = options.values('property').flatMap((value) => value.split(','));
  const units = call.operands.length === 0 ? [] : unitNames(call);
  const manager: [string, string][] = [
    ['Version', '252'],
    ['Architecture', 'x86-64'],
    ['SystemState', systemState(process)],
  ];
  const lists =
    units.length === 0 ? [manager] : units.map((name) => unitProperties(process, realUnitName(process.machine, name)));
  const known = new Set(lists.flat().map(([key]) => key));
  for (const name of wanted)
    if (!known.has(name) && isRealProperty(name)) await warn(process, notSimulated(`showing the property ${name}`));
  for (const [at, properties] of lists.entries()) {
    const shown = properties.filter(([key, value]) => (wanted.length === 0 ? value !== '' : wanted.includes(key)));
    const text = shown.map(([key, value]) => (options.has('value') ? `${value}\n` : `${key}=${value}\n`)).join('');
    await process.stdout.write(at > 0 ? `\n${text}` : text);
  }
  return 0;
};

export const listDependencies: RunVerb = async (call) => {
  const { process, options } = call;
  const { machine } = process;
  const step = options.has('reverse') ? neededBy : needs;
  const root = call.operands.length > 0 ? (unitNames(call)[0] ?? '') : realUnitName(machine, 'default.target');
  let text = `${root}\n`;
  const draw = (unit: string, prefix: string, path: readonly string[]) => {
    const children = step(machine, unit).filter((child) => !path.includes(child));
    for (const [at, child] of children.entries()) {
      const last = at === children.length - 1;
      text += `${dot(process, entryOf(machine.units, child))} ${prefix}${last ? '└─' : '├─'}${child}\n`;
      if (child.endsWith('.target') || options.has('all'))
        draw(child, `${prefix}${last ? '  ' : '│ '}`, [...path, child]);
    }
  };
  draw(realUnitName(machine, root), '', [root]);
  await process.stdout.write(text);
  return 0;
};

export const daemonReload: RunVerb = async (call) => {
  if (!(await authorized(call, 'reload daemon'))) return 1;
  call.process.transact((world) => reloadDaemon(world, call.process.machineName));
  return 0;
};

export const resetFailed: RunVerb = async (call) => {
  const { process } = call;
  if (!(await authorized(call, 'reset failed state'))) return 1;
  const names = call.operands.length === 0 ? Object.keys(process.machine.units) : unitNames(call);
  let status = 0;
  for (const name of names) {
    if (
      call.operands.length > 0 &&
      !entryOf(process.machine.units, realUnitName(process.machine, name)) &&
      findUnitFile(process.machine, name).kind === 'missing'
    ) {
      await process.stderr.write(`Failed to reset failed state of unit ${name}: Unit ${name} not loaded.\n`);
      status = 1;
      continue;
    }
    process.transact((world, machine) => {
      const unit = realUnitName(machine, name);
      const state = entryOf(machine.units, unit);
      if (!state) return;
      state.starts = [];
      if (state.active !== 'failed') return;
      state.active = 'inactive';
      state.sub = 'dead';
      state.result = 'success';
      state.since = world.now;
      forgetUnit(world, machine, unit);
    });
  }
  return status;
};

export const getDefault: RunVerb = ({ process }) =>
  exitWith(process, `${realUnitName(process.machine, 'default.target')}\n`);

export const setDefault: RunVerb = async (call) => {
  const { process } = call;
  if (!(await authorized(call, 'set default target'))) return 1;
  const operand = call.operands[0] ?? '';
  const target = operand.includes('.') ? operand : `${operand}.target`;
  if (findUnitFile(process.machine, target).kind !== 'file')
    return failWith(process, `Failed to set default target: Unit file ${target} does not exist.`);
  const link = '/etc/systemd/system/default.target';
  const file = `${profileOf(process.machine).systemd.vendorUnitPath}/${target}`;
  const removed = process.transact((world, machine) => {
    const time = world.epoch + world.now;
    const there = removeFileIfThere(machine, link, time) || lookup(machine, link, { follow: false }) !== undefined;
    makeSymlink(machine, file, link, { time });
    reloadDaemon(world, machine.name);
    return there;
  });
  await process.stderr.write(`${removed ? `Removed "${link}".\n` : ''}Created symlink ${link} → ${file}.\n`);
  return 0;
};

export const isSystemRunning: RunVerb = async ({ process }) => {
  const state = systemState(process);
  await process.stdout.write(`${state}\n`);
  return state === 'running' ? 0 : 1;
};

/** No process may outlive the others long enough to respawn them or to clean up, so the children are held still first. */
function killTogether(world: World, machine: Machine, main: number, children: readonly number[]): void {
  for (const pid of children) {
    const child = machine.processes[pid];
    if (child && !child.execute && !child.session) child.state = 'T';
  }
  for (const pid of [main, ...children]) killProcess(world, machine.name, pid, 'KILL');
}

export const kill: RunVerb = async (call) => {
  const { process, options } = call;
  const signal = (options.value('signal') ?? 'SIGTERM').replace(/^SIG/, '');
  for (const name of unitNames(call)) {
    if (!(await authorized(call, `kill unit ${name}`))) return 1;
    const unit = realUnitName(process.machine, name);
    if (!entryOf(process.machine.units, unit))
      return failWith(process, `Failed to kill unit ${name}: Unit ${name} not loaded.`);
    const mainOnly = options.value('kill-whom') === 'main';
    const pids = unitProcesses(process.machine, unit).map(({ pid }) => pid);
    const main = entryOf(process.machine.units, unit)?.mainPid ?? 0;
    const children = mainOnly ? [] : pids.filter((pid) => pid !== main);
    process.transact((world, machine) => {
      const target = machine.processes[main];
      if (target) {
        const sent = `Sent signal SIG${signal} to main process ${main} (${processName(target)})`;
        unitLog(world, machine, unit, `${unit}: ${sent} on client request.`);
      }
      if (signal === 'KILL' || signal === '9') killTogether(world, machine, main, children);
      else for (const pid of [...children, main]) killProcess(world, machine.name, pid, signal);
    });
  }
  return 0;
};

export const listJobs: RunVerb = async ({ process }) => {
  const { jobs } = process.machine;
  if (jobs.length === 0) return exitWith(process, 'No jobs running.\n');
  const columns = [{ heading: 'JOB', align: 'right' }, 'UNIT', 'TYPE', 'STATE'] as const;
  const rows = jobs.map((job) => [String(job.id), job.unit, job.type, job.state]);
  await process.stdout.write(`${table(plain, columns, rows)}\n${jobs.length} jobs listed.\n`);
  return 0;
};
