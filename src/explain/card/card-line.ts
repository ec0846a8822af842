/** Shows a student's line as they know it: a command as it was typed, and an editor's save as a line of its file. */
import type { ShownLine } from '../../lab/grading/hint';
import { fileOf } from '../chain/history';
import type { Inquiry } from '../chain/inquiry';
import { fileIn, linesAdded } from '../work/files';
import { asTyped, typedAt } from '../work/line';
import { saveOf } from '../work/saves';
import type { Quote } from './blame';
import type { CardLine } from './card';
import { positionOf } from './correction';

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

function inFile({ work, world }: Inquiry, { line, word, written = word }: Quote) {
  const played = work.played.find((each) => each.line === line);
  const path = played && fileOf(played);
  if (!played || path === undefined) return undefined;

  const added = linesAdded(played.started, played.after, line.machine, path);
  const own = added.find(({ text }) => (written ? text.includes(written) : added.length === 1));
  if (!own) return undefined;

  // Later edits may have moved the line.
  const present = fileIn(world, line.machine, path)?.split('\n') ?? [];
  const moved = present[own.number - 1] === own.text ? 0 : present.indexOf(own.text) + 1;
  return { ...marked(own.text.trim(), word), file: { path, line: moved || own.number } };
}

export function cardLineOf(inquiry: Inquiry, quote: Quote): CardLine {
  const { text, word, ...place } = shown(quote);
  const hidesText = /\n|\\n/.test(quote.line.command) || word !== quote.word;
  const fileLine = hidesText ? inFile(inquiry, quote) : undefined;

  // Of a list of commands, only this one is meant. A `;` without a space may have split a value by mistake.
  const command = asTyped(quote.line);
  const isListed = `${text}; `.replaceAll(' && ', '; ').includes(`${command}; `) && command.includes(word ?? '');
  const [first = ''] = (isListed ? command : text).split('\n', 1);

  // A script for crm has a command on each line.
  const inScript = command.split('\n').find((each) => quote.word && each.includes(quote.word));
  if (!fileLine && inScript && /^(sudo )?crm .*<</.test(command))
    return { ...place, ...marked(inScript.trim(), quote.word) };

  return { ...place, ...(fileLine ?? marked(first, word)), losesData: quote.losesData };
}
