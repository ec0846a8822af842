/** Steps that keep a student's volumes and their data, where the model's steps would make new ones over them. */
import type { Command } from '../../analysis/diagnosis/cause';
import { effectsBetween } from '../../lab/effects';
import { nameIn } from '../../lab/effects/fact';
import type { World } from '../../world/world';
import type { Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import { lineOn, type Step } from './typing';

const PARTITIONS = /\b(parted|s?[fg]disk) /;

const disksIn = (command: string): string[] => command.match(/\/dev\/sd\w+/g) ?? [];

/** Other nodes see what was made on a shared disk only once they have read its table again, and told LVM of it. */
export function rereadSteps(lines: readonly Line[], machines: readonly string[]): Step[] {
  const isPartitioned = lines.some(({ command }) => PARTITIONS.test(command));
  const volumes = lines.flatMap(({ command }) => (/^vg(create|extend) /.test(command) ? disksIn(command) : []));
  const additions = volumes.map((disk) => `lvmdevices --adddev ${disk}`);

  const commands = [...(isPartitioned ? ['partprobe'] : []), ...additions];
  return commands.flatMap((command) => machines.map((machine) => [lineOn(machine, command)]));
}

/** Whether a command writes a new table to a shared disk that the student has partitioned from another node. */
export const repartitions = ({ machine, text }: Command, work: readonly PlayedLine[]): boolean =>
  /\bmklabel\b/.test(text) &&
  work.some(
    ({ line, hasEffect }) =>
      hasEffect &&
      line.machine !== machine &&
      PARTITIONS.test(line.command) &&
      disksIn(line.command).some((disk) => disksIn(text).includes(disk)),
  );

/** Renames the one volume group, or logical volume, that only the present world has to the one that it lacks. */
export function renamingSteps(present: World, reference: World, lines: readonly Line[]): Step[] {
  const machine = lines.findLast(({ command }) => /^[vl][gv]create /.test(command))?.machine;
  if (machine === undefined) return [];

  const changes = effectsBetween(present, reference);
  const renaming = (program: string, pattern: RegExp): Step[] => {
    const alike = changes.filter(({ key }) => pattern.test(key));
    const [from, second] = new Set(alike.flatMap(({ key, now }) => (now === false ? nameIn(key) : [])));
    const [to, another] = new Set(alike.flatMap(({ key, was }) => (was.now === false ? nameIn(key) : [])));
    return from && to && !second && !another ? [[lineOn(machine, `${program} ${from} ${to}`)]] : [];
  };
  return [...renaming('vgrename', /^volume \S+ disks$/), ...renaming('lvrename', /^volume \S+\/\S+ size$/)];
}

/** Gives the volumes that lines have made the rest of their group. Only a formatted one grows with `-r`. */
export const growthSteps = (work: readonly PlayedLine[]): Step[] =>
  work
    .filter(({ line }) => line.command.startsWith('lvcreate '))
    .flatMap(({ line, started, after }) =>
      effectsBetween(started, after)
        .filter(({ subject, key }) => subject === line.machine && /^volume \S+\/\S+ size$/.test(key))
        .map(({ key }) =>
          ['-r -l', '-l'].map((options) => lineOn(line.machine, `lvextend ${options} +100%FREE ${nameIn(key)}`)),
        ),
    );
