import { APPENDIX_HEADINGS } from '../../../drills/tasks/appendix-headings';
import { expanded, type Section } from '../../shared/markdown/blocks';

const APPENDIX = Object.values(APPENDIX_HEADINGS).flatMap((heading) => Object.values(heading));

/** Folds the system and the rules, which are several times as long as what is asked. */
export function foldAppendix(section: Section): Section {
  const { title = '', blocks } = section;
  if (!APPENDIX.includes(title)) return section;

  return { ...section, blocks: [{ kind: 'details', summary: title, blocks: blocks.slice(1).flatMap(expanded) }] };
}
