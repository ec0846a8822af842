import { expanded, type Section } from '../../shared/markdown/blocks';

/** The headings of `appendixOf`. Its Markdown can't fold itself, because a released task must keep its files. */
const APPENDIX = ['The system', 'Grading', '시스템', '채점'];

/** Folds the system and the rules, which are several times as long as what is asked. */
export function foldAppendix(section: Section): Section {
  const { title = '', blocks } = section;
  if (!APPENDIX.includes(title)) return section;

  return { ...section, blocks: [{ kind: 'details', summary: title, blocks: blocks.slice(1).flatMap(expanded) }] };
}
