import { expect, test } from 'vitest';
import { TRACK } from '../../../course/track';
import { hasWideStage } from './subject';

test('every lab of the track, the exercises and the practice clusters get the wide stage', () => {
  const activities = [
    ...TRACK.flatMap(({ labs }) => labs.map((lab) => `lab ${lab} `)),
    'lab iscsi ',
    'lab apache ',
    'world after-practice-trio',
  ];
  expect(activities.filter(hasWideStage)).toEqual(activities);
});

test('exams and drills keep the large terminal', () => {
  expect(['lab mock-exam ', 'lab drill-1@ab 7', 'world bare'].filter(hasWideStage)).toEqual([]);
});
