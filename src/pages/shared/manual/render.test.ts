import { expect, test } from 'vitest';
import { FIRST_PAGE, inLanguage, PAGES, PICTURE_URLS, tutorialFor } from './pages';
import { renderPage } from './render';

const placesIn = (path: string) => [...renderPage(path).matchAll(/data-place="(.+?)"/g)].map(([, place = '']) => place);

test('every link leads to an included page and to a heading of it', () => {
  const broken = [...PAGES.keys()].flatMap(placesIn).filter((place) => {
    const [path = '', anchor] = place.split('#');
    return !renderPage(path).includes(anchor ? `data-anchor="${anchor}"` : '<h1');
  });
  expect(broken).toEqual([]);
  expect(placesIn(FIRST_PAGE)).toContain('docs/instructors/class.md#the-class-page');
});

test('the site has exactly the pictures that the included pages show', () => {
  const shown = [...PAGES.keys()].flatMap((path) => renderPage(path).match(/(?<=<img src=")[^"]*/g) ?? []);
  expect(shown).not.toEqual([]);
  expect(new Set(shown)).toEqual(new Set(PICTURE_URLS.values()));
});

test('a page without a translation is shown in English', () => {
  expect(inLanguage(tutorialFor('students'), 'ko')).toBe('docs/students/tutorial.ko.md');
  expect(inLanguage(FIRST_PAGE, 'ko')).toBe(FIRST_PAGE);
});

test('a link to a file that the site lacks is only text', () => {
  expect(renderPage('docs/instructors/labs.md')).toContain('<a title="labs/mock-exam/lab.yaml">mock-exam</a>');
});
