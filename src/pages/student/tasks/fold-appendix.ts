import { APPENDIX_HEADINGS } from '../../../drills/tasks/appendix-headings';
import type { Block, PlainBlock, Section } from '../../shared/markdown/blocks';

const APPENDIX = Object.values(APPENDIX_HEADINGS).flatMap((heading) => Object.values(heading));

const isPlain = (block: Block): block is PlainBlock => block.kind === 'html' || block.kind === 'command';

/** Folds the system and the rules, which are several times as long as what is asked. */
export function foldAppendix(section: Section): Section {
  const { title = '', blocks } = section;
  // Details don't nest.
  if (!APPENDIX.includes(title) || !blocks.every(isPlain)) return section;

  return { ...section, blocks: [{ kind: 'details', summary: title, blocks: blocks.slice(1) }] };
}
