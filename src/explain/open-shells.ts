/** Commands are found for bash, but the student's terminal may be in another program. */
import type { Command } from '../analysis/diagnosis/cause';
import { entryOf } from '../kernel/records';
import type { World } from '../world/world';

/** The programs with a prompt of their own, and what leaves them. */
const EXITS: readonly (readonly [program: RegExp, exit: string])[] = [
  [/^(targetcli|virsh|ssh (-\S+ )*\S+|su( -l?)? \w[\w-]*)$/, 'exit'],
  [/^(mysql|mariadb|psql)\b(?!.* -[ce])/, '\\q'],
  [/^(fdisk|parted) \/\S+$/, 'q'],
  [/^vim? /, ':q'],
];

/** The programs at whose prompt a machine's terminal is, the innermost first. */
function openOn({ machines }: World, machine: string): { program: string; exit: string }[] {
  return Object.values(entryOf(machines, machine)?.processes ?? {})
    .filter(({ session, tty, state }) => session && tty !== null && state !== 'T')
    .flatMap(({ command }) => {
      const program = command.replace(/^\/\S*\//, '');
      const exit = EXITS.find(([pattern]) => pattern.test(program))?.[1];
      return exit === undefined ? [] : { program, exit };
    })
    .reverse();
}

/** With an absolute path, since that shell may be anywhere in the tree. Undefined if the command needs bash. */
function inTargetcli(text: string): string | undefined {
  const rest = /^targetcli ([\w /.:=,-]+)$/.exec(text)?.[1];
  if (rest === undefined || rest.startsWith('/')) return rest;
  return /^(iscsi|backstores)\b/.test(rest) ? `/${rest}` : `/ ${rest}`;
}

/** The commands as they must be typed now: in targetcli's shell while that is possible, or else after leaving the program. */
export function forOpenShells(commands: readonly Command[], world: World): Command[] {
  const left = new Set<string>();
  return commands.flatMap((command) => {
    const { machine } = command;
    const open = left.has(machine) ? [] : openOn(world, machine);
    const text = open[0]?.program === 'targetcli' ? inTargetcli(command.text) : undefined;
    if (text !== undefined) return { machine, text };

    left.add(machine);
    return [...open.map(({ exit }) => ({ machine, text: exit })), command];
  });
}
