/** Accounts for everything that an exercise plays, and its lab doesn't check. */
import { type Problem, problemIn } from '../../lab/format/problem';
import { IMPORT } from '../messages';
import { captures, unique } from '../patterns';
import type { Proposal, Proposed } from '../proposals/proposal';
import { promptFor } from '../script-text';
import type { Command, Passage } from './command';
import { scopeOf } from './command-scope';
import type { Played, Rehearsal } from './rehearsal';

export const listOf = (entries: readonly Pick<Command, 'command'>[]) =>
  [...new Set(entries.map(({ command }) => command.split('\n', 1)[0]))].join(' · ');

/** Preparations that some nodes never get, by those nodes. Whatever the words, this shows a direction that was missed, or that the text lacks. */
export function unevenPreparations(commands: readonly Command[], nodes: readonly string[]): Map<string, Command[]> {
  if (!commands.some(({ command }) => /\bpcs /.test(command))) return new Map();

  // Each node may write its own name into a file.
  const workOf = ({ command }: Command) => command.replace(/^sudo |^.*>/, '');
  const lacking = (entry: Command) => {
    const prepared = commands.flatMap((each) => (workOf(each) === workOf(entry) ? each.machines : []));
    return nodes.filter((node) => !prepared.includes(node)).join(', ');
  };
  const preparations = commands
    // The node that creates a volume knows its device already.
    .filter(({ command }) => !command.includes('lvmdevices'))
    .filter((each) => each.machines.some((machine) => nodes.includes(machine)))
    .filter(({ command }) => /^(node|software)$/.test(scopeOf(command.replace(/^sudo /, '')) ?? ''));

  return Map.groupBy(preparations.filter(lacking), lacking);
}

export const unevenNotes = (
  file: string,
  commands: readonly Command[],
  nodes: readonly string[],
  idle: readonly Command[],
): Problem[] =>
  [...unevenPreparations(commands, nodes)].flatMap(([others, alike]) => {
    const changing = alike.filter((each) => !idle.includes(each));
    return changing.length > 0 ? problemIn(file, IMPORT.uneven(others, listOf(changing)), changing[0]?.line) : [];
  });

/** The setting `tasks` hides only blocks of commands. */
export const visibleAnswerNotes = (file: string, passages: readonly Passage[], idle: readonly Command[]): Problem[] =>
  passages
    .flatMap(({ part, commands }) => commands.filter((command) => part.kind === 'prose' || command.file))
    .filter((command) => !idle.includes(command) && !command.isTask)
    .map((command) => problemIn(file, IMPORT.visible(command.file?.path ?? command.command), command.line));

/** Goals ask for what these grant, but can't rule out that more is granted. */
const GRANTS = /sudoers|visudo|\bgrant\b|\/etc\/fstab/i;

/** Where goals can't tell a right solution from a wrong one. */
export function blindSpotNotes(file: string, goals: readonly Proposal[], steps: readonly Played[]): Problem[] {
  const keys = goals
    .flatMap(({ goal }) => goal?.checks ?? [])
    .flatMap(({ state = {} }) => Object.values(state).flatMap((entries) => Object.keys(entries)));
  const literal = unique(captures(keys, /^file (\S+) (?:line|digest) /g));
  const grant = steps.find(({ command }) => GRANTS.test(command));

  return [
    ...(literal.length > 0 ? [problemIn(file, IMPORT.literal(literal.join(', ')))] : []),
    ...(grant ? [problemIn(file, IMPORT.extras(), grant.line)] : []),
  ];
}

/** What was played, but isn't demanded of students. */
export function gradingNotes(
  file: string,
  { idle, unwritten, unsimulated }: Rehearsal,
  { unnoticed, unchecked, unkept, weaknesses, waived }: Proposed,
): Problem[] {
  return [
    ...[...unsimulated].map(([entry, said]) => problemIn(file, IMPORT.unsimulated(listOf([entry]), said), entry.line)),
    ...waived.map((each) => problemIn(file, IMPORT.waived(each.file, each.text))),
    ...unkept.map((source) => problemIn(file, IMPORT.unkept(source))),
    ...weaknesses.map((text) => problemIn(file, IMPORT.tolerated(text))),
    ...[...Map.groupBy(unnoticed, ({ line, command }) => `${line} ${command}`).values()].map((alike) => {
      const [{ user, command, line }] = alike;
      const prompt = promptFor(alike.map(({ machine }) => machine).join(), user);
      return problemIn(file, IMPORT.ungraded(prompt + command), line);
    }),
    ...(idle.length > 0 ? [problemIn(file, IMPORT.idle(listOf(idle)), idle[0]?.line)] : []),
    ...[...unwritten].map(([{ line }, lines]) => problemIn(file, IMPORT.unwritten(lines.join(' · ')), line)),
    ...unchecked.map(({ line, values }) => problemIn(file, IMPORT.unchecked(values), line)),
  ];
}
