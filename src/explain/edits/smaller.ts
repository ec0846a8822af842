/** An edit that works may do more than is needed, and then says something false. These are its parts, for a replay to try. */
import { groupBy } from '../../kernel/group';
import { isCommand, isWait, type Line } from '../work/line';
import type { Edit } from './edit';
import { isSamePlace } from './likeness';
import { isTypo, renamed, verbOf, wordsOf } from './tokens';

export const isAddition = ({ kind }: Edit): boolean => kind === 'add' || kind === 'repeat';

/** The added lines that may be needless: each command on all machines, then each machine, then single lines. */
export function doubtfulParts({ inserted, isFromSolution }: Edit, ownWords: readonly Line[]): Line[][] {
  const lines = (inserted?.lines ?? []).filter((line) => isCommand(line) && !isWait(line));
  const byMachine = [...groupBy(lines, ({ machine }) => machine).values()];
  if (!isFromSolution) return byMachine;
  const byCommand = [...groupBy(lines, ({ command, machine }) => renamed(command, machine, '')).values()];
  const parts = [...byCommand, ...byMachine].filter(({ length }) => length > 1);
  // The student can have done a step only where they typed something that the solution doesn't have.
  return [...parts, ...lines.map((line) => [line])].filter((part) =>
    part.every((line) => ownWords.some((own) => isSamePlace(own, line))),
  );
}

/** Undefined if that takes out nothing, or everything. */
export function withoutLines(edit: Edit, part: readonly Line[]): Edit | undefined {
  const { lines = [], after = null } = edit.inserted ?? {};
  const rest = lines.filter((line) => !part.includes(line));
  return rest.length > 0 && rest.length < lines.length ? { ...edit, inserted: { lines: rest, after } } : undefined;
}

/** A word that is changed in several commands may be harmless in the one that is blamed. A typo is wrong in all. */
export function withoutBlamed(edit: Edit): Edit | undefined {
  const { kind, line: blamed, word, replaced = [] } = edit;
  if (kind !== 'change' || !blamed || !word || edit.disagreesWith || isTypo(word.from, word.to)) return undefined;
  const rest = new Map([...replaced].filter(([{ command }]) => verbOf(command) !== verbOf(blamed.command)));
  const [line] = rest.keys();
  return line && { ...edit, line, replaced: rest, word: line.command.includes(word.from) ? word : undefined };
}

const OPENS_FIREWALL = /^firewall-cmd .*--add-(port|service)\b/;
const STARTS_UNIT = /^systemctl (start|restart|enable)\b/;

const unitsIn = ({ command }: Line) =>
  wordsOf(command.replace(STARTS_UNIT, '')).flatMap(({ key }) => (key.startsWith('-') ? [] : key.split('.', 1)));

/** Whether a line was meant to do what a step does, although they have few words in common. */
function isAttemptAt(line: Line, step: Line): boolean {
  const bothMatch = (pattern: RegExp) => pattern.test(line.command) && pattern.test(step.command);
  if (line.machine !== step.machine) return false;
  return (
    bothMatch(OPENS_FIREWALL) || (bothMatch(STARTS_UNIT) && unitsIn(line).every((unit) => unitsIn(step).includes(unit)))
  );
}

/** An added step in the place of the student's attempts at it. Undefined unless each machine has exactly one. */
export function inPlaceOfAttempts(edit: Edit, ownWords: readonly Line[]): Edit | undefined {
  const replaced = new Map<Line, Line>();
  for (const step of isAddition(edit) ? (edit.inserted?.lines ?? []) : []) {
    const [attempt, another] = ownWords.filter((line) => isAttemptAt(line, step));
    if (!attempt || another || replaced.has(attempt)) return undefined;
    replaced.set(attempt, { ...attempt, command: step.command });
  }
  const [line] = replaced.keys();
  return line && { kind: 'change', score: edit.score, line, replaced };
}
