import { entryOf } from '../../../kernel/records';
import { inBoth } from '../../../text/translated';
import { manualMessages } from '../../shared/manual/messages';
import { STUDENT_FILES } from '../../shared/manual/student-guides';
import type { SearchItem } from './search';

const GROUP = inBoth((language) => manualMessages[language].title);

const headingsOf = (markdown: string) => [...markdown.matchAll(/^#+ (.+)/gm)].map(([, heading = '']) => heading);

/** The students' pages of the manual. `open` gets the path of the English page. */
export function guideItems(open: (page: string) => void): SearchItem[] {
  const originals = Object.entries(STUDENT_FILES).filter(([path]) => !path.endsWith('.ko.md'));

  return originals.map(([path, en]) => {
    const texts = { en, ko: entryOf(STUDENT_FILES, path.replace(/md$/, 'ko.md')) ?? en };
    const both = `${texts.en}\n${texts.ko}`;

    return {
      title: inBoth((language) => headingsOf(texts[language])[0] ?? path),
      group: GROUP,
      // As one text, so that a page or action with the name of a heading ranks higher.
      keywords: [headingsOf(both).join(', ')],
      text: () => both.split('\n'),
      run: () => open(path.slice(path.indexOf('docs/'))),
    };
  });
}
