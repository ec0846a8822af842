import { create } from 'zustand';
import type { Block } from '../../../course/schema';

/** More than a screen of English prose, which is the longer language. */
const OPENING_CHARACTERS = 1200;
/** What a figure or a command's output is taken for. */
const OTHER_BLOCK_CHARACTERS = 400;

/** A linked chapter paints its first screen alone, since laying out the rest would keep the reader waiting. */
export const useIsOpening = create<boolean>()(() => false);

/** The blocks that fill a chapter's first screen. */
export function openingOf(blocks: readonly Block[]): readonly Block[] {
  let characters = 0;

  return blocks.filter((block) => {
    const isOnScreen = characters < OPENING_CHARACTERS;
    characters += 'en' in block ? block.en.length : OTHER_BLOCK_CHARACTERS;
    return isOnScreen;
  });
}
