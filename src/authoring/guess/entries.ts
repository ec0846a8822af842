import type { Part } from '../build/command';
import { type Command, editedFile, SHELL } from '../build/command';
import { SPAN } from '../explicit/marks';
import { type Aside, inlineAside, isForReference, isInstruction } from './asides';
import { crmInput, hasCrmPrompt, isCrmScript } from './crm-dialogue';
import { fileToWrite } from './described-edits';
import { isInputFor, partitionedDisk } from './dialogues';
import type { IsCommand } from './known-commands';
import { isBareCommand, isFileLine, isTargetLine, isTypedLine, wholeCommand } from './line-kinds';
import { answerIn, innerInput, isRootLine, type Prompted, promptOf } from './prompt';

/** A command of an exercise, with what the author shows around it. */
export interface Entry extends Prompted {
  readonly line: number;
  /** The comments above it. */
  readonly comments: readonly string[];
  /** The lines typed into the program's own shell. */
  readonly input: string[];
  /** Where each of those is in the exercise. */
  readonly inputLines?: number[];
  /** The answers that its output shows. */
  readonly answers: string[];
  readonly output: string[];
  /** Its block has no prompts, so its output was told from commands only by its looks. */
  readonly isBare?: boolean;
  /** It is in a sentence that tells the reader to type it. */
  readonly isInstruction?: boolean;
  /** Why it isn't typed. */
  readonly aside?: Aside;
  /** Of inline code: its offsets in its part. */
  readonly span?: { readonly from: number; readonly to: number };
  /** What explicit Markdown says about it, which leaves nothing to guess. */
  readonly stated?: Command;
}

const PLAIN = /^(|text|txt|plain(text)?|none|task)$/i;
export const OUTPUT = /^(output|error)/;

/** A remark between commands that isn't written as a comment, such as `[node2]` or `On node2:`. */
const CAPTION = /^\s*(\[[^\]]+\]|\([^)]+\)|(\/\/|--+|==+) .+|On .+:|.+에서\S*( 실행)?:?)\s*$/;

/** A remark after a command that isn't written as a comment. */
const REMARK =
  /^((?:[^'"#]|"[^"]*"|'[^']*')*?)\s+(?=(?:\/\/|<-+|<=+|-+>|=+>) |[←→※]|(?<![;&|] )\((?:\p{Script=Hangul}|(?:on|only|all|both) )[^)]*\)$)/u;

/** Undoes what word processors and slides do to a command. */
const plain = (command: string) =>
  command
    .replaceAll('\u00a0', ' ')
    .replace(/[“”]/g, '"')
    .replace(/[‘’]/g, "'")
    .replace(REMARK, '$1 # ')
    .replace(/(?<= )[–—]-?(?=[a-z]{2})/g, '--')
    .replace(/(?<= )[–—](?=\w)/g, '-');

/** The commands of a code block. Empty if it holds none, as a configuration file doesn't. */
export function entriesOf({ lines, line: first, info }: Part, isCommand: IsCommand): Entry[] {
  const isShell = SHELL.test(info);
  const opening = lines.find((line) => /^\s*[^\s#]/.test(line) && !CAPTION.test(line)) ?? '';
  const opensWithCommand = isBareCommand(promptOf(opening)?.command ?? opening, isCommand);
  // Blogs mark commands with whatever language colours them well, and the text of files as shell.
  if (OUTPUT.test(info) || !(isShell || PLAIN.test(info) || opensWithCommand)) return [];

  const rootLines = lines.filter((line) => isRootLine(line, isCommand)).length;
  const bareLines = lines.filter((line, at) => /^\S/.test(line) && isCommand(line) && !lines[at - 1]?.endsWith('\\'));
  const hasRootPrompts =
    rootLines > 0 &&
    !bareLines.some((line) => line.startsWith('sudo ')) &&
    (rootLines > bareLines.length || isRootLine(lines[0] ?? '', isCommand));
  const hasPrompts =
    hasRootPrompts ||
    lines.some(
      (line) =>
        promptOf(line) ||
        (hasCrmPrompt(line) && !opensWithCommand) ||
        (innerInput(line) !== null && !isBareCommand(opening, isCommand)),
    );
  const isFileText =
    isFileLine(opening) && !lines.some((line) => isBareCommand(line, isCommand)) && !isCommand(opening);
  const hasAdminCommand = lines.some(
    (line) => /^(sudo|pcs|crm|apt|apt-get|dnf|yum|systemctl) /.test(line) && isBareCommand(line, isCommand),
  );
  const isScript = isShell
    ? !isFileText
    : opensWithCommand || hasAdminCommand || (info === '' && isCommand(opening) && !/^[A-Z_]+=/.test(opening));
  if (!hasPrompts && !isScript && !isTargetLine(opening) && !isCrmScript(lines)) return [];

  const entries: Entry[] = [];
  const startOf = (line: string): Prompted | null => {
    if (hasRootPrompts && isRootLine(line, isCommand))
      return { hosts: [], user: 'root', command: line.trim().slice(1).trim() };
    if (hasPrompts) return promptOf(line);
    const takesKeys = isEditor(entries.at(-1)) || partitionedDisk(entries.at(-1)?.command ?? '');
    if (takesKeys && !isBareCommand(line, isCommand)) return null;
    return isTypedLine(line, entries.at(-1), isShell, isCommand) ? { hosts: [], command: line.trim() } : null;
  };

  // Any other comment after an editor belongs to its file.
  const opensStep = (at: number) => {
    if (lines[at - 1] !== '' || !entries.at(-1)?.output.some(Boolean)) return false;
    const next = lines.slice(at).find((line) => !line.startsWith('#') || startOf(line)) ?? '';
    return startOf(next) !== null || (isFileLine(next) && fileToWrite(lines[at] ?? '') !== undefined);
  };

  let comments: string[] = [];
  const add = (start: Prompted, at: number) => {
    entries.push({
      ...start,
      line: first + at,
      comments,
      input: [],
      inputLines: [],
      answers: [],
      output: [],
      isBare: !hasPrompts,
    });
    comments = [];
  };
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at] as string;
    const path = isFileLine(line) && !isCommand(line) ? fileToWrite(comments.join('\n')) : undefined;
    if (path) add({ hosts: [], command: `vi ${path}` }, at);

    const forCrm = crmInput(line, entries.at(-1), lines);
    if (forCrm?.opening) add({ hosts: [], command: forCrm.opening }, at);

    const isForTarget = isTargetLine(line);
    const isInput = isForTarget || isInputFor(entries.at(-1), line);
    const start = isInput || forCrm ? null : startOf(line);
    const input = forCrm?.input ?? (isInput ? line.trim() : innerInput(line));
    if (start) {
      const { command, length } = wholeCommand(plain(start.command), lines, at + 1);
      if (command.startsWith('#')) comments.push(command);
      else if (command !== '') add({ ...start, command }, at);
      at += length;
    } else if (input !== null) {
      // A block may go on in the shell that an earlier one opened.
      const opensShell = isForTarget ? !isInTargetShell(entries.at(-1)) : entries.length === 0 && /^\s*\//.test(line);
      if (opensShell) add({ hosts: [], command: 'targetcli' }, at);
      if (input === '') continue;
      entries.at(-1)?.input.push(plain(input));
      entries.at(-1)?.inputLines?.push(first + at);
    } else if (
      /^#/.test(line) &&
      (!hasPrompts || !entries.at(-1)?.output.some(Boolean) || lines[at - 1] === '') &&
      (!isEditor(entries.at(-1)) || comments.length > 0 || opensStep(at))
    ) {
      comments.push(line);
    } else if (entries.length === 0 || (CAPTION.test(line) && startOf(lines[at + 1] ?? ''))) {
      if (line.trim() !== '') comments.push(`# ${line.trim()}`);
    } else {
      const answer = answerIn(line);
      if (answer !== null) entries.at(-1)?.answers.push(answer);
      entries.at(-1)?.output.push(line);
    }
  }
  entries.at(-1)?.output.push(...comments);
  return entries;
}

const outsideBlocks = (line: number) => ({ line, comments: [], input: [], answers: [], output: [] });

/** Stands for an edit for which the text gives no command. */
export const editorEntry = (path: string, line: number): Entry => ({
  hosts: [],
  command: `vi ${path}`,
  ...outsideBlocks(line),
});

const isInTargetShell = (entry?: Entry) =>
  /^(sudo )?targetcli$/.test(entry?.command ?? '') && entry?.input.at(-1) !== 'exit';

const isEditor = (entry?: Entry) => editedFile(entry?.command ?? '') !== undefined;

/** How far before some inline code its list may be introduced. */
const LEAD_MAX = 600;

/** The commands in some sentences. */
export function inlineEntries({ lines, line: first }: Part, isCommand: IsCommand): Entry[] {
  const text = lines.join('\n');
  let [line, counted] = [first, 0];
  return [...text.matchAll(SPAN)].flatMap(({ 0: span, 2: written = '', index }) => {
    const code = written.trim().replace(/\s*\n\s*/g, ' ');
    const start = promptOf(code) ?? { hosts: [], command: code.replace(/^# /, '') };
    const isWhole = code.includes(' ') || isBareCommand(code, isCommand);
    if (!isWhole || !isCommand(start.command)) return [];
    line += text.slice(counted, index).split('\n').length - 1;
    counted = index;
    const at = line - first;
    const before = `${lines[at - 1] ?? ''}\n${text.slice(text.lastIndexOf('\n', index) + 1, index)}`;
    const after = text
      .slice(index + span.length)
      .split('\n', 2)
      .join('\n');
    return {
      ...start,
      span: { from: index, to: index + span.length },
      aside: code.includes(' ') ? inlineAside(before, after) : 'inline',
      isInstruction:
        isInstruction(before, start.command, after) &&
        !isForReference(text.slice(Math.max(0, index - LEAD_MAX), index)),
      command: plain(start.command),
      ...outsideBlocks(line),
    };
  });
}
