/** Finds what a text asks for and no step does. A later failure may be due to that, and not to the text. */
import { fileToWrite } from './described-edits';
import { partitionedDisk } from './dialogues';
import type { Entry } from './entries';
import type { Command, Passage } from './exercise';
import { isFileLine } from './line-kinds';

export interface Omission {
  readonly line: number;
  readonly what: string;
}

/** The machines know each other's names from the start. */
const HOSTS = /\/etc\/host|^\s*\d+(\.\d+){3}\s/;

const ONLY_SHOWS = /^(sudo )?cat [^<>|;&]+$/;

function unreadEdits({ part, commands }: Passage, steps: readonly Command[]): Omission[] {
  const [opening = ''] = part.lines.filter((line) => /^\s*[^\s#]/.test(line));
  if (part.kind === 'code' && commands.length === 0 && isFileLine(opening)) {
    // A block may show a setting before or after its edit.
    const name = opening.replace(/=.*/, '').trim();
    const isRead =
      HOSTS.test(opening) || steps.some(({ command, file }) => (file?.lines.join() ?? command).includes(name));
    return isRead ? [] : [{ line: part.line, what: `lines for an unknown file: ${opening.trim()}` }];
  }

  return part.lines.flatMap((words, at) => {
    const path = part.kind === 'prose' || words.startsWith('#') ? fileToWrite(words) : undefined;
    if (!path || HOSTS.test(path)) return [];
    if (steps.some(({ command }) => command.includes(path) && !ONLY_SHOWS.test(command))) return [];
    return { line: part.line + at, what: `what the text says about ${path}` };
  });
}

export function omissionsIn(passages: readonly Passage[], asides: readonly Entry[]): Omission[] {
  const steps = passages.flatMap(({ commands }) => commands);
  return [
    ...passages.flatMap((passage) => unreadEdits(passage, steps)),
    ...steps
      .filter(({ command, answers }) => partitionedDisk(command) && answers.length === 0)
      .map(({ line, command }) => ({ line, what: `the answers to ${command}` })),
    ...asides
      .filter(({ aside }) => aside === 'pattern')
      .map(({ line, command }) => ({ line, what: `a command with placeholders: ${command.split('\n', 1)[0]}` })),
  ];
}
