/** Pairs the student's lines with the steps of a solution, in whatever order they were typed. */

import { pcsForm } from '../../simulation/scripts/pcs-form';
import { isSamePlace, Likeness } from '../words/likeness';
import { namesIn, pathsIn, renamed, settingOf, verbOf, wordsOf } from '../words/tokens';
import type { Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import { saveOf } from '../work/saves';

/** Lines that are less alike have nothing to do with each other. */
const RELATED = 0.4;
/** Being about the same thing outweighs an option that only one of two similar steps has. */
const IDENTITY_WEIGHT = 0.2;

export interface Match {
  readonly own: PlayedLine;
  readonly step: Line;
  /** `loose`: the line may just as well have another purpose. */
  readonly fit: 'exact' | 'close' | 'loose';
}

export interface Alignment {
  /** The solution, in the student's names. */
  readonly steps: readonly Line[];
  readonly matches: readonly Match[];
  /** The steps that no line stands for. */
  readonly missing: readonly Line[];
  /** The student's names by the solution's. */
  readonly names: ReadonlyMap<string, string>;
  readonly likeness: Likeness;
}

export const withNames = (step: Line, names: Alignment['names']): Line => ({
  ...step,
  command: [...names].reduce((command, [from, to]) => renamed(command, from, to), step.command),
});

/** `fixed` has the names that the solution keeps, whatever the student's. */
export function align(
  work: readonly PlayedLine[],
  solution: readonly Line[],
  fixed: readonly string[] = [],
): Alignment {
  const likeness = new Likeness([...work.map(({ line }) => line), ...solution]);
  const names = ownNames(work, matchesOf(work.flatMap(crmCommandsOf), solution, likeness));
  for (const name of fixed) names.delete(name);

  const steps = solution.map((step) => withNames(step, names));
  const matches = matchesOf(work, steps, likeness);
  const isDone = (step: Line) =>
    matches.some((match) => match.step === step && (match.fit !== 'loose' || match.own.status !== 0)) ||
    work.some(({ line, status }) => isSavedInstead(line, step) || (status === 0 && includes(line, step)));
  return { steps, matches, missing: steps.filter((step) => !isDone(step)), names, likeness };
}

/** One script for crm may define what takes the solution many steps. */
function crmCommandsOf(played: PlayedLine): PlayedLine[] {
  const { line } = played;
  if (!/^(sudo )?crm /.test(line.command)) return [played];

  const commands = pcsForm(line.command).split('\n');
  return commands.map((command) => ({ ...played, line: { ...line, command: command.trim() } }));
}

/** Whether a line enables or installs what a step does, among other things or in another spelling. */
function includes(line: Line, step: Line): boolean {
  const isListing = line.machine === step.machine && /^(systemctl enable|dnf install)$/.test(verbOf(step.command));
  if (!isListing || line.command === step.command) return false;
  const keysOf = ({ command }: Line) => wordsOf(command).map(({ key }) => key.replace(/\.service$/, ''));
  return keysOf(step).every((key) => key === '-y' || keysOf(line).includes(key));
}

/** Whether a line saves the file that a step writes with a command. */
export function isSavedInstead(line: Line, step: Line): boolean {
  const path = line.machine === step.machine && saveOf(line.command)?.path;
  return !!path && /^(sed|echo|printf|cat|tee)\b/.test(step.command) && pathsIn(step.command).includes(path);
}

/** The words that tell what a step defines from similar things: its name, and the settings that those have with other values. */
function identityOf(step: Line, steps: readonly Line[], likeness: Likeness): string[] {
  const nameIn = ({ command }: Line) =>
    DEFINITIONS.map((definition) => definition.exec(pcsForm(command))?.[1]).find(Boolean);
  const name = nameIn(step);
  if (name === undefined) return [];
  const others = steps
    .filter((other) => nameIn(other) !== name && isSamePlace(step, other) && likeness.isClose(step, other))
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
    matches.push({ own, step, fit: value === 1 ? 'exact' : likeness.isClose(own.line, step) ? 'close' : 'loose' });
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
