/** Cures that keep the student's own files and values, where the model would put its own beside them. */

import { clustersOf } from '../../analysis/facts/clusters';
import { targetsOf } from '../../analysis/facts/meaning';
import { isUnder } from '../../storage/mounts';
import { distance } from '../../text/nearest';
import type { World } from '../../world/world';
import { standalone } from '../edits/edit';
import { assignmentsIn, isTypo, namesIn, pathsIn, verbOf } from '../edits/tokens';
import { sedFor } from '../repair/file-updates';
import { editedPaths } from '../repair/towards';
import { lineOn, type Step } from '../repair/typing';
import { resourcesOf } from '../rules/difference';
import { linesAdded } from '../work/files';
import { fileOf } from './history';
import { cluesOf, type Inquiry } from './inquiry';

const CORRECTIONS_MAX = 8;

const plain = (text: string) => text.replace(/[\s"]/g, '');

/** Corrects lines that the student has written to another file than the model has. */
export function lineCorrections({ model, work, world }: Inquiry, solved: World): Step[] {
  const ownPaths = editedPaths(work.lines);
  const modelPaths = editedPaths(model.nearest.steps);
  const hasSameName = (one: string, other: string) =>
    /^\s*(\S+?)[\s=]/.exec(one)?.[1] === other.trim().split(/[\s=]/)[0];

  return work.lab.machines.flatMap((machine) => {
    const addedIn = (end: World, paths: readonly string[]) =>
      paths.flatMap((path) => linesAdded(work.start, end, machine, path).map((line) => ({ ...line, path })));
    const own = addedIn(world, ownPaths);
    const right = addedIn(solved, modelPaths);
    const isAmong = (lines: typeof own, text: string) => lines.some((line) => plain(line.text) === plain(text));
    const lacked = right.filter(({ text }) => namesIn(text).length > 0 && !isAmong(own, text));

    const steps = lacked.flatMap((wanted): Step[] => {
      const [nearest] = own
        .filter(({ path, text }) => path !== wanted.path && !isAmong(right, text))
        .filter(({ text }) => hasSameName(text, wanted.text) || isTypo(plain(text), plain(wanted.text)))
        .sort((one, other) => distance(one.text, wanted.text) - distance(other.text, wanted.text));
      if (!nearest) return [];

      const { path, number, text } = nearest;
      const fresh = text.replace(/\S.*/, () => wanted.text.trim());
      return [[lineOn(machine, sedFor(path, { first: number, old: [text], fresh: [fresh] }))]];
    });
    return steps.slice(0, CORRECTIONS_MAX);
  });
}

/** Corrects a name that the student's other lines spell otherwise. Its value stays, since the unit is their choice. */
export function spellingSteps({ model }: Inquiry): Step[] {
  const amounts = model.attempts.flatMap(({ line, hasEffect }) => {
    const target = hasEffect && /^pcs (resource|node) (utilization|attribute) \S+/.exec(line.command)?.[0];
    return target ? assignmentsIn(line.command).map(({ name, value }) => ({ line, target, name, value })) : [];
  });
  const usesOf = (name: string) => amounts.filter((each) => each.name === name).length;

  return amounts.flatMap(({ line, target, name, value }): Step[] => {
    const right = amounts.find((each) => isTypo(each.name, name) && usesOf(each.name) > usesOf(name))?.name;
    return right ? [[lineOn(line.machine, `${target} ${name}= ${right}=${value}`)]] : [];
  });
}

/** The model has a device for each node. One device for all can be given that node's delay too. */
export function headStartSteps(inquiry: Inquiry, solved: World): Step[] {
  const [cluster] = clustersOf(inquiry.world);
  const { parameters = {} } = resourcesOf(solved).find((each) => each.parameters.pcmk_delay_base) ?? {};
  const node = cluster?.nodes.find(({ machine }) => machine.name === targetsOf(parameters).join());
  const shared = resourcesOf(inquiry.world).find((each) => targetsOf(each.parameters).length > 1);
  if (!node || !shared || !/race|delay|is fenced in|takes more than/.test(cluesOf(inquiry))) return [];

  const settings = [`pcmk_delay_base=${node.name}:${parameters.pcmk_delay_base}`, 'pcmk_delay_max=', 'delay='];
  return settings.map((setting) => [lineOn(node.machine.name, `pcs stonith update ${shared.id} ${setting}`)]);
}

/** Gives the other nodes the student's edit of corosync.conf, and applies it. */
export function syncSteps({ model }: Inquiry): Step[] {
  const edit = model.attempts.findLast(
    (played) => played.hasEffect && fileOf(played) === '/etc/corosync/corosync.conf',
  );
  const commands = ['pcs cluster sync', 'pcs cluster reload corosync'];
  return edit ? [commands.map((command) => lineOn(edit.line.machine, command))] : [];
}

const mountsOver = ({ machines }: World, path: string): string[] =>
  Object.values(machines)
    .filter(({ mounts }) => mounts?.some(({ target }) => target !== '/' && isUnder(path, target)))
    .map(({ name }) => name);

/** Repeats what was written below a mount point on the node that has the mount, with the packages that it took. */
export function holderSteps({ model, world }: Inquiry): Step[] {
  const done = model.attempts.filter(({ status, hasEffect }) => status === 0 && hasEffect);

  return done.flatMap(({ line, started }): Step[] => {
    const path = /^(pcs|crm|u?mount) /.test(line.command) ? undefined : pathsIn(line.command).at(-1);
    const [holder] = path && !mountsOver(started, path).includes(line.machine) ? mountsOver(world, path) : [];
    if (holder === undefined || holder === line.machine) return [];

    const installations = done
      .map((each) => each.line)
      .filter(({ machine, command }) => machine === line.machine && verbOf(command) === 'dnf install');
    const onHolder = (each: typeof line) => ({ ...standalone(each), machine: holder, completes: line });
    return [[...(line.command.startsWith('dnf ') ? installations : []), line].map(onHolder)];
  });
}
