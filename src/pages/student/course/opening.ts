import { create } from 'zustand';
import type { Block } from '../../../course/schema';

/** More than a screen of English prose, which is the longer language. */
const OPENING_CHARACTERS = 1200;

/** A linked chapter paints its first paragraphs alone, since laying out the rest would keep the reader waiting. */
export const useIsOpening = create<boolean>()(() => false);

/** The prose that a chapter begins with, up to a screenful. A figure takes longer to draw than all of it. */
export function openingOf(blocks: readonly Block[]): readonly Block[] {
  let characters = 0;

  const end = blocks.findIndex((block) => {
    if (!('en' in block) || characters >= OPENING_CHARACTERS) return true;

    characters += block.en.length;
    return false;
  });
  return end < 0 ? blocks : blocks.slice(0, end);
}
