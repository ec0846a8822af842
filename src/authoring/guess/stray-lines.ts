/** Finds the lines that look like commands, and that were read neither as steps nor as asides. */
import { type Entry, OUTPUT } from './entries';
import type { Passage } from './exercise';
import type { IsCommand } from './known-commands';
import { isBareCommand } from './line-kinds';
import { promptOf } from './prompt';

/** In prose, a command may stand behind a bullet, a number, a label or the bar of a table. */
const piecesOf = (prose: string) => (prose.includes('`') ? [] : prose.split(/^[\s>*#$•-]+|^\s*\d+[.)] |: |\|/));

function withoutPrompt(code: string): string[] {
  const text = promptOf(code)?.command ?? code.replace(/^[\s#]+/, '');
  const isOutput = /^\S+\s{2}| version \d/.test(text);
  return isOutput ? [] : [text];
}

/** Behind a machine's prompt, even a single word is a command. */
function promptedCommand(prose: string, isCommand: IsCommand): string | undefined {
  const { hosts = [], command = '' } = promptOf(prose) ?? {};
  return hosts.length > 0 && isCommand(command) ? command : undefined;
}

export function strayLines(
  passages: readonly Passage[],
  asides: readonly Entry[],
  isCommand: IsCommand,
): Pick<Entry, 'command' | 'line'>[] {
  const steps = passages.flatMap(({ commands }) => commands);
  const readLines = new Set(
    [...steps, ...asides].flatMap(({ command, line }) => command.split('\n').map((_, at) => line + at)),
  );
  const typed = steps.flatMap(({ command, input, file }) => [command, ...input, ...(file?.lines ?? [])]).join('\n');

  return passages.flatMap(({ part: { kind, info, lines, line } }) => {
    if (OUTPUT.test(info)) return [];

    return lines.flatMap((text, at) => {
      const pieces = kind === 'prose' ? piecesOf(text) : withoutPrompt(text);
      const prompted = kind === 'prose' ? promptedCommand(text, isCommand) : undefined;
      const command = prompted ?? pieces.find((piece) => isBareCommand(piece, isCommand))?.trim();
      if (!command || readLines.has(line + at) || (kind === 'code' && typed.includes(command))) return [];
      return { command, line: line + at };
    });
  });
}
