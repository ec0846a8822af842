import { expect, test } from 'vitest';
import { COURSE_ERRATA } from './course-errata';
import { KINDS } from './kinds/texts';
import { isOnPage, PAGES_2025 } from './pages-2025';

const IDS = [...COURSE_ERRATA.map(({ id }) => id), ...Object.keys(KINDS)];

test('each entry names exactly one erratum or kind of mistake', () => {
  const unclear = Object.keys(PAGES_2025).filter((id) => IDS.filter((each) => each === id).length !== 1);
  expect(unclear).toEqual([]);
});

test('a page finds both the errata and the kinds of mistakes on it', () => {
  expect(IDS.filter((id) => isOnPage(id, 82))).toEqual(['start-enable', 'program-name', 'node-exists']);
});
