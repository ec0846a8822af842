/** Pairs the student's lines with the steps of a solution, in whatever order they were typed. */

import { pcsForm } from '../../simulation/scripts/pcs-form';
import { isSamePlace, Likeness } from '../words/likeness';
import { namesIn, renamed, settingOf, wordsOf } from '../words/tokens';
import type { Line } from '../work/line';
import type { PlayedLine } from '../work/replay';

/** Lines that are less alike have nothing to do with each other. */
const RELATED = 0.4;
/** Being about the same thing outweighs an option that only one of two similar steps has. */
const IDENTITY_WEIGHT = 0.2;

export interface Match {
  readonly own: PlayedLine;
  readonly step: Line;
  readonly isExact: boolean;
}

export interface Alignment {
  /** The solution, in the student's names. */
  readonly steps: readonly Line[];
  readonly matches: readonly Match[];
}

const withNames = (step: Line, names: ReadonlyMap<string, string>): Line => ({
  ...step,
  command: [...names].reduce((command, [from, to]) => renamed(command, from, to), step.command),
});

export function align(work: readonly PlayedLine[], solution: readonly Line[]): Alignment {
  const likeness = new Likeness([...work.map(({ line }) => line), ...solution]);
  const names = ownNames(work, matchesOf(work.flatMap(crmCommandsOf), solution, likeness));

  const steps = solution.map((step) => withNames(step, names));
  return { steps, matches: matchesOf(work, steps, likeness) };
}

/** One script for crm may define what takes the solution many steps. */
function crmCommandsOf(played: PlayedLine): PlayedLine[] {
  const { line } = played;
  if (!/^(sudo )?crm /.test(line.command)) return [played];

  const commands = pcsForm(line.command).split('\n');
  return commands.map((command) => ({ ...played, line: { ...line, command: command.trim() } }));
}

/** The words that tell what a step defines from similar things: its name, and the settings that those have with other values. */
function identityOf(step: Line, steps: readonly Line[], likeness: Likeness): string[] {
  const name = nameDefinedBy(step);
  if (name === undefined) return [];
  const others = steps
    .filter((other) => nameDefinedBy(other) !== name && isSamePlace(step, other) && likeness.isClose(step, other))
    .flatMap(({ command }) => wordsOf(command));
  if (others.length === 0) return [];
  const settings = wordsOf(step.command).filter(
    (word) =>
      settingOf(word) !== undefined &&
      others.some((other) => settingOf(other) === settingOf(word)) &&
      others.every(({ key }) => key !== word.key),
  );
  return [name, ...settings.map(({ key }) => key)];
}

function shareOf(identity: readonly string[], { command }: Line): number {
  const keys = wordsOf(command).map(({ key }) => key);
  return identity.filter((key) => keys.includes(key)).length / Math.max(identity.length, 1);
}

function matchesOf(work: readonly PlayedLine[], steps: readonly Line[], likeness: Likeness): Match[] {
  const identities = steps.map((step) => identityOf(step, steps, likeness));
  const pairs = work.flatMap((own, at) =>
    steps.flatMap((step, index) => {
      const value = isSamePlace(own.line, step) ? likeness.of(own.line, step) : 0;
      if (value < RELATED) return [];
      // A step that occurs twice is told by its neighbours.
      const neighbours = [-1, 1].filter((side) => work[at + side]?.line.command === steps[index + side]?.command);
      const bonus = neighbours.length + Number(own.status === 0) * 3 + Number(own.line.machine === step.machine) / 2;
      // Paired with each other's steps, two lines would be corrected by exchanging what they are about.
      const identity = value === 1 ? 1 : shareOf(identities[index] ?? [], own.line);
      return { own, step, value, rank: value + identity * IDENTITY_WEIGHT + bonus / 1000 };
    }),
  );
  const taken = new Set<PlayedLine | Line>();
  const matches: Match[] = [];
  for (const { own, step, value } of pairs.sort((one, other) => other.rank - one.rank)) {
    if (taken.has(own) || taken.has(step)) continue;
    taken.add(own).add(step);
    matches.push({ own, step, isExact: value === 1 });
  }
  return matches;
}

const DEFINITIONS = [
  /^pcs (?:resource|stonith) create (\S+)/,
  /^pcs .*(?:--group[ =]|group add )(\S+)/,
  /^targetcli \/?iscsi\/? create (iqn[^:\s]+)/,
  /^targetcli \/?iscsi\/? create iqn[^:\s]+:(\S+)/,
  /\bcon-name (\S+)/,
  /^targetcli \/?backstores\/\w+\/? create (?:name=)?([\w-]+)\s/,
];

export const nameDefinedBy = ({ command }: Line): string | undefined =>
  DEFINITIONS.map((definition) => definition.exec(pcsForm(command))?.[1]).find(Boolean);

/** The names that the student has chosen instead of the solution's, which they never use. */
function ownNames(work: readonly PlayedLine[], matches: readonly Match[]): Map<string, string> {
  const used = new Set(work.flatMap(({ line }) => namesIn(line.command)));
  const names = new Map<string, string>();
  for (const { own, step } of matches)
    for (const definition of DEFINITIONS) {
      const [name, wanted] = [own.line, step].map(({ command }) => definition.exec(pcsForm(command))?.[1]);
      if (name && wanted && name !== wanted && !used.has(wanted) && !names.has(wanted)) names.set(wanted, name);
    }
  return names;
}
