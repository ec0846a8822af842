import { forEachChild, type SyntaxNode } from 'unbash';
import { parseSource } from './syntax';

/** A word as it is written, and where it stands in its command line. */
export interface Word {
  readonly text: string;
  readonly pos: number;
  readonly end: number;
}

export interface CommandLine {
  /** The words of each simple command, from its name on. */
  readonly commands: readonly (readonly Word[])[];
  /** The words that each `for` loop goes through. */
  readonly loops: readonly (readonly Word[])[];
}

/** Takes a command line apart, including a quoted command that is given to ssh. */
export function readCommandLine(line: string, offset = 0): CommandLine {
  const commands: (readonly Word[])[] = [];
  const loops: (readonly Word[])[] = [];
  const placed = ({ pos, end }: Pick<Word, 'pos' | 'end'>): Word => ({
    text: line.slice(pos, end),
    pos: pos + offset,
    end: end + offset,
  });
  const visit = (node: SyntaxNode): void => {
    if (node.type === 'For' && node.wordlist) loops.push(node.wordlist.map(placed));
    if (node.type !== 'Command') return void forEachChild(node, visit);
    if (!node.name) return;
    const words = [node.name, ...node.args].map(placed);
    const last = words.at(-1) as Word;
    if (!words.some(({ text }) => text === 'ssh') || !/^('[^']*'|"[^"]*")$/.test(last.text)) {
      commands.push(words);
      return;
    }
    const remote = readCommandLine(last.text.slice(1, -1), last.pos + 1);
    commands.push(words.slice(0, -1), ...remote.commands);
    loops.push(...remote.loops);
  };
  visit(parseSource(line).script);
  return { commands, loops };
}

/** A command with single spaces between its words, for matching. */
export const textOf = (words: readonly Word[]): string => words.map(({ text }) => text).join(' ');
