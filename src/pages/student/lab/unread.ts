import type { Block } from '../../shared/markdown/blocks';

function hasCommand(block: Block, line: string): boolean {
  if (block.kind === 'html') return false;
  if (block.kind === 'details') return block.blocks.some((inner) => hasCommand(inner, line));
  return block.commands.some(({ text }) => [text, ...text.split('\n')].some((each) => each.trim() === line.trim()));
}

/**
 * The index of a step's first block after the command that was run last, or null if the step ends with that command. `typed`
 * is oldest first. Whoever met the goals with other commands is taken to be at the first one.
 */
export function firstUnread(blocks: readonly Block[], typed: readonly string[]): number | null {
  const blockWith = (line: string) => blocks.findIndex((block) => hasCommand(block, line));
  const used = typed.map(blockWith).findLast((at) => at >= 0) ?? blocks.findIndex(({ kind }) => kind === 'command');
  return used >= 0 && used < blocks.length - 1 ? used + 1 : null;
}
