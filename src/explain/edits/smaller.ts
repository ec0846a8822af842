/** An edit that works may do more than is needed, and then says something false. These are its parts, for a replay to try. */
import { groupBy } from '../../kernel/group';
import { isCommand, isWait, type Line } from '../work/line';
import { type Edit, leaveOut } from './edit';
import { isSamePlace } from './likeness';
import { isTypo, renamed, verbOf } from './tokens';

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

/** What is changed or left out in several lines may be harmless in the one that is blamed. A typo is wrong in all. */
export function withoutBlamed(edit: Edit): Edit | undefined {
  const { kind, line: blamed, word, replaced = [] } = edit;
  const others = [...replaced].slice(1).map(([line]) => line);
  if (kind === 'leave-out' && others.length > 0) return leaveOut(others, edit.score);

  if (kind !== 'change' || !blamed || !word || edit.disagreesWith || isTypo(word.from, word.to)) return undefined;
  const rest = new Map([...replaced].filter(([{ command }]) => verbOf(command) !== verbOf(blamed.command)));
  const [line] = rest.keys();
  return line && { ...edit, line, replaced: rest, word: line.command.includes(word.from) ? word : undefined };
}
