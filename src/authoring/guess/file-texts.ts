/** Finds the blocks that show what the reader writes into a file. */

import { editedFile, type Part } from '../build/command';
import { fileToWrite, PATH, WRITES } from './described-edits';
import { type Entry, OUTPUT } from './entries';
import type { IsCommand } from './known-commands';
import { isBareCommand, isFileLine } from './line-kinds';

const CAPTION = new RegExp(String.raw`^(?:# ?(?:[Ff]ile: )?|\w*(?::| title="))(${PATH})(?:"|$| \(| on )`);

/** The file that the last paragraph of some prose tells the reader to write. */
function fileNamedIn(prose: string, block: Part): string | undefined {
  const paragraph =
    prose
      .trim()
      .split(/\n\s*\n/)
      .at(-1) ?? '';
  if (!WRITES.test(paragraph)) return undefined;

  const isHostsFile = /\bhosts\b/.test(paragraph) && block.lines.some((line) => /^\s*\d+(\.\d+){3}\s/.test(line));
  return isHostsFile ? '/etc/hosts' : fileToWrite(paragraph);
}

/** The comments with which a block opens, if they name the file for the lines below. */
export function captionOf({ lines }: Part): string[] {
  const opening = lines.findIndex((line) => /^[^#]/.test(line));
  const comments = lines.slice(0, opening);
  if (isFileLine(lines[opening] ?? '') && fileToWrite(comments.join(' '))) return comments;
  return lines.slice(0, 1).filter((line) => line.startsWith('# /'));
}

/** The file that a block's caption or the prose before it names. */
export const fileOf = (block: Part, prose: string): string | undefined =>
  (CAPTION.exec(block.info) ?? CAPTION.exec(block.lines[0] ?? ''))?.[1] ??
  fileNamedIn(prose, block) ??
  fileToWrite(captionOf(block).join(' '));

/** Whether a block that reads like `entries` is a file's text all the same. `previous` is the last command before it. */
export function isWrittenNotTyped(
  block: Part,
  entries: readonly Entry[],
  { prose, previous }: { prose: string; previous?: Entry },
  isCommand: IsCommand,
): boolean {
  const isEditorOpen = editedFile(previous?.command ?? '') !== undefined && !previous?.output.some(Boolean);
  if (OUTPUT.test(block.info) || !(isEditorOpen || fileOf(block, prose))) return false;
  if (block.lines[0]?.startsWith('#!')) return isEditorOpen || /\.sh$|bin\//.test(fileOf(block, prose) ?? '');

  return entries.every(({ command, isBare }) => isBare && !isBareCommand(command.split('\n')[0] ?? '', isCommand));
}
