import { expect, test } from 'vitest';
import { FIRST_PAGE, placeIn, tutorialFor } from './address';
import { inLanguage, PAGES, PICTURE_URLS } from './pages';
import { renderPage } from './render';

const placesIn = (path: string) =>
  [...renderPage(path).matchAll(/<a [^>]*href="(.+?)"/g)].map(
    ([, link = '']) => placeIn(link.replaceAll('&amp;', '&')) ?? expect.unreachable(link),
  );

test('every link leads to an included page and to a heading of it', () => {
  const broken = [...PAGES.keys()]
    .flatMap(placesIn)
    .filter(({ path, section }) => !renderPage(path).includes(section ? `data-anchor="${section}"` : '<h1'));
  expect(broken).toEqual([]);
  expect(placesIn(FIRST_PAGE)).toContainEqual({ path: 'docs/instructors/class.md', section: 'the-class-page' });
});

test('the site has exactly the pictures that the included pages show', () => {
  const shown = [...PAGES.keys()].flatMap((path) => renderPage(path).match(/(?<=<img src=")[^"]*/g) ?? []);
  expect(shown).not.toEqual([]);
  expect(new Set(shown)).toEqual(new Set(PICTURE_URLS.values()));
});

test('a page without a translation is shown in English', () => {
  expect(inLanguage(tutorialFor('students'), 'ko')).toBe('docs/students/tutorial.ko.md');
  expect(inLanguage('docs/instructors/lms.md', 'ko')).toBe('docs/instructors/lms.md');
});

test('the pages that links open in the reader’s language are translated', () => {
  const linked = [...PAGES.keys()].filter((path) => /^docs\/students\/[^.]+\.md$/.test(path));

  for (const path of [...linked, FIRST_PAGE, tutorialFor('instructors')]) expect(inLanguage(path, 'ko')).not.toBe(path);
});

test('the students’ pages can follow their links to each other', () => {
  const unfollowed = [...PAGES.keys()].flatMap(
    (path) => renderPage(path).match(/<a title="docs\/students\/[^"]*">/g) ?? [],
  );

  expect(unfollowed).toEqual([]);
  expect(placesIn('docs/students/shop.md')).toContainEqual({
    path: 'docs/reference/disasters.md',
    section: 'the-administrator',
  });
});

test('a link to a file that the site lacks is only text', () => {
  expect(renderPage('docs/instructors/labs.md')).toContain('<a title="labs/mock-exam/lab.yaml">mock-exam</a>');
});
