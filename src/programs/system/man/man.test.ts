import { expect, test } from 'vitest';
import { displayWidth } from '../../kit/width';
import { writtenPages } from './manual';
import { showPage } from './page';

const pages = writtenPages();

test('every page says what its command is for and how it is called, and refers to pages that there are', () => {
  const titles = new Set(pages.map(({ name, section }) => `${name}(${section})`));
  expect(titles.size).toBe(pages.length);
  for (const { name, purpose, synopsis, also } of pages) {
    expect(purpose, name).not.toBe('');
    expect(synopsis, name).not.toEqual([]);
    for (const title of also === '' ? [] : also.split(', ')) expect(titles, name).toContain(title);
  }
});

test("a page fits the terminal, apart from synopses, of which pcs's commands have their own", () => {
  for (const page of pages)
    for (const line of showPage(
      { ...page, synopsis: [], examples: [], lists: page.lists.filter(({ heading }) => !heading.startsWith('PCS ')) },
      72,
    ).split('\n'))
      expect(displayWidth(line), `${page.name}: ${line}`).toBeLessThanOrEqual(72);
});
