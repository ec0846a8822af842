import { expect, test } from 'vitest';
import { TRACK } from '../../../course/track';
import { isAboutFaults } from './subject';

test('every lab of the track and the practice clusters get the wide stage', () => {
  const activities = [...TRACK.flatMap(({ labs }) => labs.map((lab) => `lab ${lab} `)), 'world after-practice-trio'];
  expect(activities.filter(isAboutFaults)).toEqual(activities);
});

test('building and drills keep the large terminal', () => {
  expect(['lab apache ', 'lab drill-1@ab 7', 'world bare'].filter(isAboutFaults)).toEqual([]);
});
