import { fenced } from '../explicit/fences';
import { type Command, loginOf, type Passage, SHELL } from './command';
import { accountOpenedBy } from './script-form';
import { headingText, UNDERLINE } from './title';

const HEADING = /^#{1,6} /;

const block = (info: string, lines: readonly string[]) => [...fenced(info, lines), ''];

/** Each machine has a terminal of its own, which is root's. So nobody logs in or out, and a user's command goes through `su`. */
function linesToType({ command, input }: Command, ofUser?: string): string[] {
  if (ofUser) return [ofUser];
  const changesShell = loginOf(command) !== undefined || accountOpenedBy(command) !== undefined;
  return [changesShell ? `# ${command}` : command, ...input];
}

interface Options {
  readonly title?: string;
  /** For each goal, the line of the exercise that completes it. */
  readonly goals?: ReadonlyMap<string, number>;
  readonly ofUsers?: ReadonlyMap<Command, string>;
  /** Where playing the text has put commands. Without it, their roles are left to the page. */
  readonly moved?: ReadonlyMap<Command, string>;
  readonly isTask?: (command: Command) => boolean;
}

/** Commands in blocks that name their machines, so that the page can offer to type them, and their output apart. */
function blocksOf({ part, commands }: Passage, { ofUsers, moved, isTask }: Options): string[] {
  const infoOf = (command: Command) => {
    if (command.role && !moved) return `sh ${command.candidates?.join()} ${command.role.name}`;
    return `sh ${moved?.get(command) ?? command.machines.join()}${/\btask$/.test(part.info) || command.isTask || isTask?.(command) ? ' task' : ''}`;
  };
  const lines: string[] = [];
  let typed: string[] = [];
  for (const [at, command] of commands.entries()) {
    const { comments, output } = command;
    typed.push(...comments, ...linesToType(command, ofUsers?.get(command)));
    const shown = output
      .filter((line) => line !== 'logout')
      .join('\n')
      .replace(/^\s*\n|\s+$/g, '');
    const next = commands[at + 1];
    if (shown === '' && next && infoOf(next) === infoOf(command) && (moved || next.role === command.role)) continue;
    lines.push(...block(infoOf(command), typed), ...(shown === '' ? [] : block('output', shown.split('\n'))));
    typed = [];
  }
  return lines;
}

/** The author's text for a lab. */
export function labText(passages: readonly Passage[], options: Options): string {
  const { title, goals = [] } = options;
  const headings = passages.flatMap(({ part }) =>
    part.kind === 'prose' ? part.lines.flatMap((line, at) => (HEADING.test(line) ? part.line + at : [])) : [],
  );
  const goalsUnder = (heading: number) =>
    [...goals].flatMap(([id, line]) => (headings.findLast((each) => each <= line) === heading ? id : []));

  const lines = passages.flatMap((passage) => {
    const { part, commands, isHidden } = passage;
    if (isHidden) return [];
    if (part.kind === 'code') {
      const isFileText = commands.some(
        ({ file, isTask, line, output }) =>
          file && !isTask && line === part.line && [file.lines.length, output.length].includes(part.lines.length),
      );
      // The page would offer to type a shell block, even one that the text warns of.
      const info = SHELL.test(part.info) ? 'text' : part.info;
      return ['', ...(commands.length > 0 && !isFileText ? blocksOf(passage, options) : block(info, part.lines))];
    }
    return part.lines.flatMap((line, at) => {
      const linked = line.startsWith('##') ? goalsUnder(part.line + at) : [];
      return linked.length > 0 ? [line, `<!-- goals: ${linked.join(', ')} -->`] : [line];
    });
  });
  const text = `${lines
    .join('\n')
    .replace(/\n{3,}(?=`{3})|(?<=`{3})\n{3,}/g, '\n\n')
    .trim()}\n`;
  if (title === undefined) return text;

  const [first = '', second = '', ...rest] = text.split('\n');
  if (headingText(first) !== title)
    return text.split('\n').some((line) => HEADING.test(line) && headingText(line) === title)
      ? text
      : `# ${title}\n\n${text}`;
  return HEADING.test(first) ? text : [`# ${title}`, ...(UNDERLINE.test(second) ? [] : [second]), ...rest].join('\n');
}
