/** The edits that need no solution. */

import { groupBy } from '../../kernel/group';
import { memoize } from '../../kernel/memoize';
import { isCommand, isWait, type Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import { saveOf } from '../work/saves';
import { changes, type Edit, leaveOut, move, type Proposal, standalone } from './edit';
import { isClusterWide, isSamePlace, type Likeness } from './likeness';
import { isTypo, namesIn, renamed, tokensOf } from './tokens';

export interface Surroundings {
  /** All of the student's lines. */
  readonly work: readonly PlayedLine[];
  /** The machines that the lab is about. */
  readonly machines: readonly string[];
  /** The names in the lab's text and in its world. */
  readonly names: ReadonlySet<string>;
  readonly likeness: Likeness;
  /** A file's content before a line. */
  readonly fileBefore: (line: Line, path: string) => string;
}

const NEAR_NAMES_MAX = 2;

export function editsFromWork(suspects: readonly PlayedLine[], surroundings: Surroundings): Edit[] {
  const commands = suspects.filter(({ line }) => isCommand(line) && !isWait(line));
  const typosOf = typosAmong(surroundings);
  return [
    ...omissions(suspects),
    ...changes(commands.flatMap((own) => nearNames(own, surroundings, typosOf))),
    ...commands.flatMap((own) => repetitions(own, surroundings)),
    ...lateRetries(suspects, surroundings),
  ];
}

/** The same line on several machines is also left out on all of them. */
function omissions(suspects: readonly PlayedLine[]): Edit[] {
  const effective = suspects.filter(({ hasEffect, line }) => hasEffect && !isWait(line)).map(({ line }) => line);
  return [...groupBy(effective, ({ command }) => command).values()].flatMap((alike) => {
    const recency = effective.indexOf(alike.at(-1) as Line) / effective.length;
    const alone = alike.length > 1 ? alike.map((line) => leaveOut([line], 2 + recency)) : [];
    return [leaveOut(alike, 4.5 + recency), ...alone];
  });
}

/** The words of a command, or the lines that a save has added to its file. */
function writtenBy(line: Line, { fileBefore }: Surroundings) {
  const path = saveOf(line.command)?.path;
  const earlier = new Set(
    path === undefined
      ? []
      : fileBefore(line, path)
          .split('\n')
          .map((text) => text.trim()),
  );
  return tokensOf(line.command).filter(({ text }) => !earlier.has(text));
}

/** Finds the names, of the lab or of a line that has succeeded, that a name may be a typo for. Long work repeats its names. */
function typosAmong({ work, names }: Surroundings): (name: string) => string[] {
  const used = work.flatMap(({ line, status }) => (status === 0 ? namesIn(line.command) : []));
  const known = [...new Set([...names, ...used])];
  return memoize((name: string) => known.filter((other) => isTypo(name, other)));
}

function nearNames(own: PlayedLine, surroundings: Surroundings, typosOf: (name: string) => string[]): Proposal[] {
  const { work, names } = surroundings;
  const isUsedElsewhere = (name: string) =>
    work.some(
      ({ status, line }) => status === 0 && line.source !== own.line.source && namesIn(line.command).includes(name),
    );

  return writtenBy(own.line, surroundings).flatMap((token) =>
    namesIn(token.text)
      .filter((name) => name.length > 2 && !names.has(name))
      .flatMap((name) =>
        typosOf(name)
          .filter((other) => names.has(other) || isUsedElsewhere(other))
          .sort((one, other) => commonStart(name, other) - commonStart(name, one))
          .slice(0, NEAR_NAMES_MAX)
          .map((other, rank): Proposal => {
            const to = token.text.replace(name, () => other);
            const difference = { ...token, kind: 'typo', from: token.text, to, text: to } as const;
            return { own, difference, score: (names.has(other) ? 6 : 4) - rank * 2 };
          }),
      ),
  );
}

function commonStart(one: string, other: string): number {
  let length = 0;
  while (length < one.length && one[length] === other[length]) length++;
  return length;
}

const forMachine = ({ command, machine }: Line, other: string) => renamed(command, machine, other);

const siblingsOf = ({ line }: PlayedLine, { work, likeness }: Surroundings) =>
  work.filter((other) => !isSamePlace(line, other.line) && likeness.isClose(line, other.line));

/** The other machines of a line's kind on which nothing like it was done. */
function machinesWithout(own: PlayedLine, surroundings: Surroundings): string[] {
  const { line, hasEffect, status } = own;
  if (!hasEffect || status !== 0 || isClusterWide(line)) return [];
  const stem = (name: string) => name.replace(/\d+$/, '');
  const done = [line, ...siblingsOf(own, surroundings).map((other) => other.line)].map(({ machine }) => machine);
  return surroundings.machines.filter((name) => stem(name) === stem(line.machine) && !done.includes(name));
}

/** The commands that were entered after the line, and that a machine lacks too, are repeated with it. */
function repetitions(own: PlayedLine, surroundings: Surroundings): Edit[] {
  const { line } = own;
  const { work } = surroundings;
  const entered = work
    .slice(work.indexOf(own))
    .filter((other) => other.line.source === line.source && other.line.machine === line.machine);
  const lines = machinesWithout(own, surroundings).flatMap((machine) =>
    entered
      .filter((other) => machinesWithout(other, surroundings).includes(machine))
      .map((other) => ({ ...standalone(other.line), machine, command: forMachine(other.line, machine) })),
  );
  if (lines.length === 0) return [];
  const score = siblingsOf(own, surroundings).length > 0 ? 6 : 3.5;
  return [{ kind: 'repeat', score, line, inserted: { lines, after: line } }];
}

/** A line that failed may have come too early. If it is as in the solution, an earlier line is more often at fault. */
function lateRetries(suspects: readonly PlayedLine[], { work }: Surroundings): Edit[] {
  return work
    .slice(0, -1)
    .filter((own) => own.status !== 0 && isCommand(own.line) && !isWait(own.line))
    .map((own) => move(own.line, (work.at(-1) as PlayedLine).line, suspects.includes(own) ? 5 : 0));
}
