/** Shows a student's line as they know it: a command as it was typed, and an editor's save as a line of its file. */
import type { ShownLine } from '../lab/grading/hint';
import type { World } from '../world/world';
import type { Quote } from './blame';
import type { CardLine } from './card';
import { positionOf } from './slip/correction';
import { pathsIn } from './words/tokens';
import { fileIn } from './work/files';
import { asTyped, typedAt } from './work/line';
import { saveOf } from './work/saves';

export function shown({ line, word }: Quote): ShownLine {
  const { machine, command, source, via } = line;
  const isWhole = saveOf(command) || (word && via && !command.includes(word));
  const typed = source.text.split('\n', 1)[0] as string;
  // The shell may have split the line where the student didn't mean it to.
  const isPart = machine === source.machine && typed.includes(asTyped(line));
  const text = isWhole || isPart ? typed : asTyped(line);
  const entered = typedAt(source);
  return { machine, text, number: source.number, entered, ...(word && text.includes(word) && { word }) };
}

function marked(text: string, word?: string): Pick<CardLine, 'text' | 'mark'> {
  if (!word || !text.includes(word)) return { text };

  const start = positionOf(word, text);
  return { text, mark: { start, end: start + word.length } };
}

/** A word in a text of several lines is shown in its own line, with its place if a file still has that line. */
function inText({ line: { machine, command }, word }: Quote, world: World) {
  const rows = command.split(/\n|\\n/);
  const row = word && rows.length > 1 ? rows.findLast((each) => each.includes(word))?.trim() : undefined;
  if (row === undefined) return undefined;

  const path = saveOf(command)?.path ?? pathsIn(command).at(-1);
  const written = (path && fileIn(world, machine, path)?.split('\n')) || [];
  const at = written.findIndex((each) => each.trim() === row);
  if (path && at >= 0) return { ...marked(row, word), file: { path, line: at + 1 } };
  return command.includes('\n') ? marked(row, word) : undefined;
}

export function cardLineOf(quote: Quote, world: World): CardLine {
  const { text, word, ...place } = shown(quote);

  // Of a list of commands, only this one is meant. A `;` without a space may have split a value by mistake.
  const command = asTyped(quote.line);
  const isListed = `${text}; `.replaceAll(' && ', '; ').includes(`${command}; `) && command.includes(word ?? '');
  const [first = ''] = (isListed ? command : text).split('\n', 1);

  return { ...place, ...(inText(quote, world) ?? marked(first, word)), losesData: quote.losesData };
}
