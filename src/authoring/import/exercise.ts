import { type Aside, blockAside, commandAside, isNeededHere, sectionAside } from './asides';
import type { Cast } from './cast';
import { type Entry, editedFile, entriesOf, inlineEntries, OUTPUT } from './entries';
import { fileOf, fileShownBy, isWrittenNotTyped } from './file-texts';
import { withOwnNames } from './further-machines';
import type { IsCommand } from './known-commands';
import { otherSystemTest } from './other-systems';
import { type Part, partsOf } from './parts';
import { type Placement, Placer } from './places';
import { withoutRepetitions } from './repetitions';

/** An entry with its machines. */
export interface Command extends Entry, Placement {
  /** The words around it speak of a failure. */
  readonly mayFail?: boolean;
  /** What is to be written into a file, where the author uses an editor or only shows the text. */
  readonly file?: { readonly path: string; readonly lines: readonly string[] };
}

export interface Passage {
  readonly part: Part;
  readonly commands: readonly Command[];
  /** The block shows the commands before it again, with their prompts or output. */
  readonly isRepetition?: boolean;
}

const HEADING = /^#{1,6} /;
const FAILS =
  /\b((must|should|will|to) fail(?! ?(over|back))|(this|it|that|command) fails|(is|are|be|gets?) (refused|denied|rejected))\b|(실패|거부)(합니다|됩니다|해야|되어야|하는지|되는지)/i;
const BUILDS =
  /^(sudo )?(dnf|yum|targetcli|firewall-cmd|sed|mkfs|useradd|usermod|exportfs|semanage|[lpv][vg]create|systemctl enable|pcs (acl|constraint|.*\b(create|add|setup)))\b/;

/** Every command in each part, typed or not. */
function allEntries(text: string, isCommand: IsCommand): (readonly [Part, Entry[]])[] {
  const parts = partsOf(text, isCommand);
  const headings = parts.flatMap(({ kind, line, lines }) =>
    kind === 'prose' ? lines.flatMap((text, at) => (HEADING.test(text) ? { text, line: line + at } : [])) : [],
  );
  const isOtherSystem = otherSystemTest(text);
  const marked = (entries: readonly Entry[], aside?: Aside, caption = '') =>
    entries.map((entry, at) => {
      const heading = headings.findLast(({ line }) => line < entry.line)?.text ?? '';
      const comments = entries.slice(0, at + 1).findLast((each) => each.comments.length > 0)?.comments ?? [];
      const own = isOtherSystem([heading, caption, ...comments]) ? 'elsewhere' : commandAside(entry.command, text);
      if (entry.aside === 'conditional' && isNeededHere(entry.command, text)) return { ...entry, aside: own };

      return {
        ...entry,
        aside: entry.aside ?? sectionAside(heading) ?? (entry.isInstruction ? undefined : aside) ?? own,
      };
    });

  let previous: Entry | undefined;
  const inBlocks = parts.map((part, at) => {
    if (part.kind === 'prose') return [];

    const prose = (parts[at - 1]?.kind === 'prose' && parts[at - 1]?.lines.join('\n')) || '';
    const read = entriesOf(part, isCommand);
    const entries = isWrittenNotTyped(part, read, { prose, previous }, isCommand) ? [] : read;
    previous = entries.at(-1);
    return marked(entries, blockAside(prose), prose.trim().split('\n').at(-1));
  });
  const typed = inBlocks.flat().filter(({ aside }) => !aside);
  // A sentence often names the command that a block spells out.
  const isNew = ({ command }: Entry) => !typed.some((entry) => entry.command.includes(command));
  return parts.map((part, at) => [
    part,
    part.kind === 'code'
      ? (inBlocks[at] ?? [])
      : marked(inlineEntries(part, isCommand).filter(isNew), typed.length > 0 ? 'inline' : undefined),
  ]);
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
  const proseAt = (at: number) => (found[at]?.[0].kind === 'prose' ? found[at][0].lines.join('\n') : '');
  const isFileText = (at: number) =>
    found[at]?.[0].kind === 'code' && found[at][1].length === 0 && !OUTPUT.test(found[at][0].info);
  const typed = found.flatMap(([, entries]) => entries);
  const consumed = new Set<Part>();
  const placer = new Placer(byPart, cast);

  const passages = found.map(([part, entries], at): Passage => {
    if (part.kind === 'prose') return { part, commands: inlineCommands(part, entries, placer) };

    const path = isFileText(at) && !consumed.has(part) ? fileOf(part, proseAt(at - 1)) : undefined;
    const shown = path
      ? [
          {
            hosts: [],
            command: `vi ${path}`,
            line: part.line,
            comments: part.lines.slice(0, 1).filter((line) => line.startsWith('# /')),
            input: [],
            answers: [],
            output: [...part.lines],
          },
        ]
      : [];
    const all = [...entries, ...shown];
    const commands = placer.place(all).map((placement, index): Command => {
      const entry = all[index] as Entry;
      const edited = editedFile(entry.command) ?? fileShownBy(entry, proseAt(at - 1), typed);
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
      if (edited === undefined) return { ...entry, ...placement, mayFail };
      if (entry.output.some((line) => /^\s*[^\s#]/.test(line)))
        return { ...entry, ...placement, file: { path: edited, lines: entry.output } };
      const next = index === all.length - 1 ? [at + 1, at + 2].find(isFileText) : undefined;
      const content = next === undefined ? undefined : found[next]?.[0];
      if (content) consumed.add(content);
      return { ...entry, ...placement, file: content && { path: edited, lines: content.lines } };
    });
    return { part, commands: commands.flatMap((command) => withOwnNames(command, text)) };
  });
  return withoutRepetitions(passages);
}
