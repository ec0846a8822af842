import { expect, test } from 'vitest';
import { carriedOver } from './earlier-layouts';

const set = (weight: number, ...components: string[]) => ({
  type: 'tabset',
  weight,
  children: components.map((component) => ({ type: 'tab', component })),
});
const row = (weight: number, ...children: object[]) => ({ type: 'row', weight, children });
const stored = (...columns: object[]) => ({ layout: row(100, ...columns) });

/** The defaults as 0.13 stored them at 1366×768. */
const TERMINAL = (100 * 594) / 1366;
const student = ({
  lab = set((100 - TERMINAL) * 0.49, 'lab'),
  middle = set(TERMINAL, 'terminal', 'terminal') as object,
}) => stored(lab, middle, row((100 - TERMINAL) * 0.51, set(68, 'picture'), set(32, 'timeline')));
const stage = (picture: number) =>
  stored(
    set(28, 'lab'),
    row(72, set(picture, 'picture'), row(100 - picture, set(60.4, 'terminal'), set(39.6, 'timeline'))),
  );

const DEFAULT = { preset: 'student', isArranged: false, hasPanelTabs: false };

test('whoever never arranged anything gets the default, whatever was open', () => {
  const withFaults = student({ middle: row(TERMINAL, set(48, 'terminal'), set(52, 'extra')) });
  const earliest = stored(
    set(28, 'lab', 'extra'),
    set(42, 'terminal'),
    row(30, set(68, 'picture'), set(32, 'timeline')),
  );
  for (const layout of [undefined, student({}), withFaults, earliest])
    expect(carriedOver({ preset: 'student', layouts: { student: layout, stage: stage(60) } })).toEqual(DEFAULT);
});

test('dragged splitters and split terminals stay', () => {
  const split = student({ middle: row(TERMINAL, set(50, 'terminal'), set(50, 'terminal')) });
  for (const layout of [student({ lab: set(35, 'lab') }), split])
    expect(carriedOver({ preset: 'student', layouts: { student: layout } })).toEqual({
      preset: 'student',
      isArranged: true,
      hasPanelTabs: true,
    });
});

test('of two arranged layouts, the one that was shown last is chosen', () => {
  const layouts = { student: student({ lab: set(35, 'lab') }), stage: stage(45) };
  expect(carriedOver({ preset: 'student', layouts, isAboutFaults: true })).toMatchObject({
    preset: 'stage',
    isArranged: true,
  });
  expect(carriedOver({ preset: 'student', layouts, isAboutFaults: false }).preset).toBe('student');
});

test('another preset stays chosen', () => {
  expect(carriedOver({ preset: 'timeline', layouts: { stage: stage(45) } }).preset).toBe('timeline');
});

test('damaged layouts are ignored', () => {
  expect(carriedOver({ preset: 'student', layouts: { student: null, stage: { layout: 7 } } })).toEqual(DEFAULT);
});
