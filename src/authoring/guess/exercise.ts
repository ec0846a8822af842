import type { Placement } from '../build/command';
import { editedFile, type Part, SHELL } from '../build/command';
import { readWords } from '../explicit/words';
import { type Aside, blockAside, commandAside, commentAside, isWarning, sectionAside } from './asides';
import type { Cast } from './cast';
import { isInputFor } from './dialogues';
import { CHANGED_TO, editOf, isFileText, proseOf, type ShownEdit, shownEdit } from './edits';
import { type Entry, editorEntry, entriesOf, inlineEntries } from './entries';
import { captionOf, fileOf, isWrittenNotTyped } from './file-texts';
import type { IsCommand } from './known-commands';
import { otherSystemTest } from './other-systems';
import { partsOf } from './parts';
import { Placer } from './places';
import { StatedSteps } from './stated';

/** An entry with its machines. */
export interface Command extends Entry, Placement {
  /** The words around it speak of a failure. */
  readonly mayFail?: boolean;
  /** What is to be written into a file, where the author uses an editor or only shows the text. */
  readonly file?: ShownEdit;
}

export interface Passage {
  readonly part: Part;
  readonly commands: readonly Command[];
}

const HEADING = /^#{1,6} /;
/** Blogs mark output as shell too. */
const SHOWS_OUTPUT = /(^|\n)[*_# ]*((sample|example|expected) )?(output|result|(실행 )?결과|출력( 예시)?)[*_: ]*$/i;
const FAILS =
  /\b((must|should|will|to) fail(?! ?(over|back))|(this|it|that|command) fails|(is|are|be|gets?) (refused|denied|rejected))\b|(실패|거부)(합니다|됩니다|해야|되어야|하는지|되는지)/i;
const BUILDS =
  /^(sudo )?(dnf|yum|apt|apt-get|crm conf\w* (?!show)|targetcli|firewall-cmd|sed|mkfs|useradd|usermod|exportfs|semanage|[lpv][vg]create|systemctl enable|pcs (acl|constraint|.*\b(create|add|setup)))\b/;

/** A warning in a comment is for its own line, or for those up to the next comment or empty line. */
function isWarnedOf(entries: readonly Entry[], at: number): boolean {
  const first = entries.findLast(
    ({ comments }, index) => index <= at && (comments.length > 0 || entries[index - 1]?.output.includes('')),
  );
  const remark = /^[^\n'"]*\s(#.*)/.exec(entries[at]?.command ?? '')?.slice(1);
  return isWarning(first?.comments ?? []) || isWarning(remark ?? []);
}

/** Every command in each part, typed or not. */
function allEntries(text: string, isCommand: IsCommand): (readonly [Part, Entry[]])[] {
  const stated = new StatedSteps(text);
  const parts = partsOf(stated.unmarked, isCommand).map((part) => stated.masked(part));
  const headings = parts.flatMap(({ kind, line, lines }) =>
    kind === 'prose' ? lines.flatMap((text, at) => (HEADING.test(text) ? { text, line: line + at } : [])) : [],
  );
  const isOtherSystem = otherSystemTest(text);
  const marked = (entries: readonly Entry[], aside?: Aside, caption = '') =>
    entries.map((entry, at) => {
      const heading = headings.findLast(({ line }) => line < entry.line)?.text ?? '';
      const comments = entries.slice(0, at + 1).findLast((each) => each.comments.length > 0)?.comments ?? [];
      const own = isOtherSystem([heading, caption, ...comments]) ? 'elsewhere' : commandAside(entry.command, text);
      const said =
        (isWarnedOf(entries, at) ? 'forbidden' : entry.aside) ??
        sectionAside(heading, text) ??
        commentAside(entry.comments) ??
        (entry.isInstruction ? undefined : aside);
      return { ...entry, aside: said ?? own };
    });

  const proseAt = (at: number) => (parts[at]?.kind === 'prose' && parts[at]?.lines.join('\n')) || '';
  let previous: Entry | undefined;
  const inBlocks = parts.map((part, at) => {
    if (part.kind === 'prose') return [];

    if (stated.covers(part)) return stated.entriesIn(part);
    if (readWords(part.info).stated.file?.startsWith('/')) return [];

    const filled = part.lines.filter((line) => line.trim() !== '');
    if (/sql/i.test(part.info) && isInputFor(previous, filled[0] ?? '')) {
      previous?.input.push(...filled);
      return [];
    }

    const prose = proseAt(at - 1);
    const read = entriesOf(
      SHOWS_OUTPUT.test(prose.trim()) && SHELL.test(part.info) ? { ...part, info: 'text' } : part,
      isCommand,
    );
    const entries = isWrittenNotTyped(part, read, { prose, previous }, isCommand) ? [] : read;
    previous = entries.at(-1);
    if (readWords(part.info).stated.action) return entries;

    return marked(entries, blockAside(prose, proseAt(at + 1)), prose.trim().split('\n').at(-1));
  });
  const typed = inBlocks.flat().filter(({ aside }) => !aside);
  // A sentence often names the command that a block spells out.
  const isNew = ({ command }: Entry) => !typed.some((entry) => entry.command.includes(command));
  const inProse = (part: Part) => {
    const offsets = stated.markedIn(part);
    const inline = inlineEntries(part, isCommand)
      .filter((entry) => !offsets.includes(entry.span?.from ?? -1) && (isNew(entry) || entry.isInstruction))
      .map((entry): Entry => (isNew(entry) ? entry : { ...entry, aside: 'inline' }));
    const guessed = inline.flatMap((entry) => marked([entry], typed.length > 0 ? 'inline' : undefined));
    return [...stated.entriesIn(part), ...guessed].sort((one, other) => one.line - other.line);
  };
  return parts.map((part, at) => [part, part.kind === 'code' ? (inBlocks[at] ?? []) : inProse(part)]);
}

/** The entries that the reader types, by their parts. */
export const entriesByPart = (text: string, isCommand: IsCommand): Map<Part, Entry[]> =>
  new Map(allEntries(text, isCommand).map(([part, entries]) => [part, entries.filter(({ aside }) => !aside)]));

/** The commands that are only mentioned. */
export const asidesIn = (text: string, isCommand: IsCommand): Entry[] =>
  allEntries(text, isCommand).flatMap(([, entries]) => entries.filter(({ aside }) => aside));

/** The commands in some prose, each of which is directed by the lines up to its own. */
function inlineCommands({ lines, line: first }: Part, entries: readonly Entry[], placer: Placer): Command[] {
  let from = 0;
  const commands = entries.flatMap((entry) => {
    const to = entry.line - first + 1;
    placer.read(lines.slice(Math.min(from, to - 1), to).join('\n'));
    from = to;
    return placer.place([entry]).map((placement) => ({ ...entry, ...placement }));
  });

  placer.read(lines.slice(from).join('\n'));
  return commands;
}

/** Reads which commands an exercise types where. */
export function passagesOf(text: string, isCommand: IsCommand, cast: Cast): Passage[] {
  const byPart = entriesByPart(text, isCommand);
  const found = [...byPart];
  const proseAt = (at: number) => proseOf(found[at]);
  const consumed = new Set<readonly string[]>();
  const placer = new Placer(byPart, cast);

  const withEdit = (command: Command, entry: Entry, at: number): Command => {
    if (entry.stated) {
      const { machines, file } = entry.stated;
      return { ...command, machines, file: file && { ...file, shown: file.lines } };
    }

    const path = editedFile(entry.command);
    if (path === undefined) return command;

    const file = editOf(path, entry, found, at);
    if (file) consumed.add(file.shown);
    return { ...command, file, mayFail: false };
  };

  return found.map(([part, entries], at): Passage => {
    if (part.kind === 'prose') {
      const placed = inlineCommands(part, entries, placer);
      return { part, commands: placed.map((command, index) => withEdit(command, entries[index] as Entry, at)) };
    }

    const named = isFileText(found[at]) && !consumed.has(part.lines) ? fileOf(part, proseAt(at - 1)) : undefined;
    const hasRival = isFileText(found[at + 2]) && named === editedFile(found[at - 2]?.[1].at(-1)?.command ?? '');
    const path = hasRival || CHANGED_TO.test(proseAt(at + 1)) ? undefined : named;
    const shown = path ? [{ ...editorEntry(path, part.line), comments: captionOf(part), output: [...part.lines] }] : [];
    const all = [...entries, ...shown];
    const commands = placer.place(all).map((placement, index): Command => {
      const entry = all[index] as Entry;
      const around = [
        proseAt(at - 1)
          .trim()
          .split('\n\n')
          .at(-1),
        proseAt(at + 1)
          .trim()
          .split(/\n\n|^#/)[0],
      ];
      const remarks = [...entry.comments, /\s#.*/.exec(entry.command)?.[0]];
      // "Other clients are refused" doesn't excuse a typo in the steps that set this up.
      const isTried = all.length === 1 || !BUILDS.test(entry.command);
      const mayFail = FAILS.test([...remarks, ...(isTried ? around : [])].join(' '));
      if (path) return { ...entry, ...placement, file: shownEdit(path, part.lines) };
      return withEdit({ ...entry, ...placement, mayFail }, entry, at);
    });
    return { part, commands };
  });
}
