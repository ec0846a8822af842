/** The pages of the manual that can be read in the page. The offline copy includes them, so the list is short. */

import type { Language } from '../../../text/translated';
import { translationOf } from './address';
import { STUDENT_FILES } from './student-guides';

const FILES = import.meta.glob<string>(
  [
    '../../../../docs/instructors/*.md',
    '../../../../docs/reference/{lab-yaml,lab-start,start-worlds,faults,guarantees,proof,drill-parts,limits,cli}.md',
    '../../../../docs/reference/{grading,checks,conditions,facts,promises,weaknesses,hints,causes,judge,review-rules}.md',
    '../../../../docs/reference/{import,proposed-goals,gradebook,class-server,sittings,drawn-exams,lms}.md',
    '../../../../docs/reference/{progress,sandbox,disasters}{,.ko}.md',
    '../../../../docs/reference/simulated/README.md',
    '../../../../docs/engineers/stress.md',
  ],
  { query: '?raw', import: 'default', eager: true },
);

const PICTURE_FILES = import.meta.glob<string>(
  [
    '../../../../docs/pictures/*.png',
    '../../../../docs/fence-race{,.ko}.png',
    '!**/{incident,rehearsal,shop,shop.ko,whole-course*}.png',
  ],
  {
    query: '?url',
    import: 'default',
    eager: true,
  },
);

const byRepositoryPath = (files: Record<string, string>): ReadonlyMap<string, string> =>
  new Map(Object.entries(files).map(([path, value]) => [path.replace(/^(\.\.\/)+/, ''), value]));

/** Markdown by its path in the repository. */
export const PAGES = byRepositoryPath({ ...FILES, ...STUDENT_FILES });

export const PICTURE_URLS = byRepositoryPath(PICTURE_FILES);

export const isTranslation = (path: string): boolean => path.endsWith('.ko.md');

export const languageOf = (path: string): Language => (isTranslation(path) ? 'ko' : 'en');

/** The path of an English page's translation, or its own path if there is none. */
export function inLanguage(path: string, language: Language): string {
  const translation = translationOf(path, language);
  return PAGES.has(translation) ? translation : path;
}

export const titleOf = (path: string): string => /^# (.+)/.exec(PAGES.get(path) ?? '')?.[1] ?? path;
