import { expect, test } from 'vitest';
import { FIRST_PAGE, manualLink, placeIn, withoutManual } from './address';

test('a link leads back to its place, also with a Korean heading', () => {
  const place = { path: 'docs/students/course.ko.md', section: '그림-보기' };

  expect(placeIn(manualLink(place))).toEqual(place);
  expect(manualLink({ path: 'docs/students/course.md' })).toBe('#manual=students/course');
});

test('a link keeps the draft, and replaces the earlier place', () => {
  const link = manualLink({ path: FIRST_PAGE }, '#draft=a1&manual=instructors/labs&section=locks');

  expect(link).toBe('#draft=a1&manual=instructors/README');
  expect(withoutManual(link)).toBe('#draft=a1');
});

test('without a page it is the first one, and another address is no place', () => {
  expect(placeIn('#manual')?.path).toBe(FIRST_PAGE);
  expect(placeIn('#lab=manual')).toBeNull();
});
