/** The pages of the manual that instructors can read in the page. The offline copy includes them, so the list is short. */

const FILES = import.meta.glob<string>(
  [
    '../../../../docs/instructors/*.md',
    '../../../../docs/reference/{lab-yaml,grading,facts,start-worlds,faults,judge,review-rules,drill-parts,limits,cli}.md',
    '../../../../docs/engineers/stress.md',
    '../../../../docs/students/tool-sets.md',
  ],
  { query: '?raw', import: 'default', eager: true },
);

/** Markdown by its path in the repository. */
export const PAGES: ReadonlyMap<string, string> = new Map(
  Object.entries(FILES).map(([path, text]) => [path.replace(/^(\.\.\/)+/, ''), text]),
);

export const FIRST_PAGE = 'docs/instructors/README.md';

export const titleOf = (path: string): string => /^# (.+)/.exec(PAGES.get(path) ?? '')?.[1] ?? path;
