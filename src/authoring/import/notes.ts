/** Accounts for everything in an exercise that the lab doesn't check. */
import { selectedResources } from '../../analysis/facts/selected-resources';
import { groupBy } from '../../kernel/group';
import { type Problem, problemIn } from '../../lab/format/problem';
import type { World } from '../../world/world';
import type { Proposed } from '../proposals/proposal';
import { primitivesOf } from '../proposals/selectors';
import { promptFor } from '../script-text';
import type { Entry } from './entries';
import type { Command, Passage } from './exercise';
import type { IsCommand } from './known-commands';
import { IMPORT } from './messages';
import type { Played, Rehearsal } from './rehearse';
import { givesNodeCount } from './starts';

const listOf = (entries: readonly Entry[]) =>
  [...new Set(entries.map(({ command }) => command.split('\n', 1)[0]))].join(' · ');

/** What was not taken for a command to type. */
export function readingNotes(
  file: string,
  passages: readonly Passage[],
  asides: readonly Entry[],
  isCommand: IsCommand,
): Problem[] {
  const commands = passages.flatMap((passage) => passage.commands);
  const unread = passages.filter(({ part: { kind, info, line, lines }, commands: own }) => {
    if (kind === 'prose' || own.length > 0 || commands.some((command) => command.file?.lines === lines)) return false;
    const isOutput = /^(output|error)/.test(info) || (/^(text|txt|plain)/.test(info) && !lines.some(isCommand));
    return !isOutput && !asides.some((entry) => entry.line >= line && entry.line < line + lines.length);
  });
  return [
    ...[...groupBy(asides, ({ aside }) => aside)].flatMap(([aside, alike]) =>
      aside ? problemIn(file, IMPORT.aside(aside, listOf(alike)), alike[0].line) : [],
    ),
    ...unread.map(({ part }) => problemIn(file, IMPORT.unread(), part.line)),
    ...commands.flatMap(({ isBare, file: written, output, line }) => {
      const shown = isBare && !written && output.find((each) => /^\s*[^\s#]/.test(each));
      return shown ? problemIn(file, IMPORT.takenForOutput(shown.trim()), line) : [];
    }),
  ];
}

/** The nodes on which commands are played although the exercise neither names nor counts them. */
export function nodeNotes(file: string, commands: readonly Command[], text: string): Problem[] {
  const isAdded = (machine: string) => /^node[2-9]$/.test(machine) && !text.includes(machine);
  const first = commands.find(
    ({ machines, hosts }) => machines.length > 1 && machines.some(isAdded) && hosts.length < 2,
  );
  if (!first || givesNodeCount(text, first.machines.length)) return [];
  return [problemIn(file, IMPORT.addedNodes(first.machines.join(', ')), first.line)];
}

/** What was played, but isn't demanded of students. */
export function gradingNotes(
  file: string,
  start: World,
  { steps, idle, unwritten, end }: Rehearsal,
  { unnoticed, unchecked, tolerated }: Proposed,
): Problem[] {
  return [
    ...[...groupBy(unnoticed, ({ line, command }) => `${line} ${command}`).values()].map((alike) => {
      const [{ user, command, line }] = alike;
      const prompt = promptFor(alike.map(({ machine }) => machine).join(), user);
      return problemIn(file, IMPORT.ungraded(prompt + command), line);
    }),
    ...(idle.length > 0 ? [problemIn(file, IMPORT.idle(listOf(idle)), idle[0]?.line)] : []),
    ...[...unwritten].map(([{ line }, lines]) => problemIn(file, IMPORT.unwritten(lines.join(' · ')), line)),
    ...unchecked.map(({ line, values }) => problemIn(file, IMPORT.unchecked(values), line)),
    ...(tolerated !== 'all' && tolerated.length > 0 ? [problemIn(file, IMPORT.tolerated(tolerated.join(', ')))] : []),
    ...stoppedResources(start, end, steps).map(({ id, line }) => problemIn(file, IMPORT.stopped(id), line)),
  ];
}

/** pcs accepts a resource that then fails to start, such as a fence device for the author's own hardware. */
function stoppedResources(start: World, end: World, steps: readonly Played[]): { id: string; line?: number }[] {
  const isNew = (id: string) => !primitivesOf(start).some((old) => old.id === id);
  return primitivesOf(end).flatMap(({ id }) => {
    const { machines = [], meta } = selectedResources(end, id)[0] ?? {};
    if (!isNew(id) || machines.length > 0 || meta?.['target-role'] === 'Stopped') return [];
    return { id, line: steps.find(({ command }) => command.includes(`create ${id} `))?.line };
  });
}
