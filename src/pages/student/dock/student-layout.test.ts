import { type IJsonModel, Model, type Node, TabSetNode } from 'flexlayout-react';
import { describe, expect, test } from 'vitest';
import { BARS, type Screen, SPLITTER, terminalHeight, terminalWidth } from './screen';
import { type Contents, studentLayout } from './student-layout';
import { COURSE_MACHINES } from './tabs';

const LAPTOP: Screen = { width: 1366, height: 768, fontSize: 14 };
const LAB: Contents = {
  machines: COURSE_MACHINES,
  extras: [],
  front: [],
  isPictureWide: false,
  hasTimeline: false,
  faultsShare: 50,
};

/** The size of each panel that is in front, by its kind or, if it is optional, its name. */
function sizesOf(layout: IJsonModel, screen: Screen): Record<string, { width: number; height: number }> {
  const sizes: ReturnType<typeof sizesOf> = {};
  const visit = (node: Node, size: { width: number; height: number }, along: 'width' | 'height') => {
    if (node instanceof TabSetNode) {
      sizes[node.getSelectedNode()?.getId().replace(/:.*/, '') ?? ''] = size;
      return;
    }
    const parts = node.getChildren() as TabSetNode[];
    const unit = (size[along] - SPLITTER * (parts.length - 1)) / parts.reduce((sum, part) => sum + part.getWeight(), 0);
    for (const part of parts)
      visit(part, { ...size, [along]: Math.round(unit * part.getWeight()) }, along === 'width' ? 'height' : 'width');
  };
  visit(Model.fromJson(layout).getRootRow() as Node, { width: screen.width, height: screen.height - BARS }, 'width');
  return sizes;
}

const shown = (screen: Screen, contents: Partial<Contents>) =>
  sizesOf(studentLayout(screen, { ...LAB, ...contents }), screen);

describe.each([
  { width: 1366, height: 768 },
  { width: 1366, height: 650 },
  { width: 1280, height: 720 },
  { width: 1536, height: 730 },
  { width: 1920, height: 1080 },
])('at $width×$height', (size) => {
  const screen = { ...LAPTOP, ...size };
  test.each<Partial<Contents>>([
    {},
    { isPictureWide: true },
    { hasTimeline: true },
    { isPictureWide: true, hasTimeline: true },
    { extras: ['course'], front: ['course'] },
  ])('the terminal has 24 rows of 80 columns beside the text and the picture: %j', (contents) => {
    const { terminal, picture, lab, course } = shown(screen, contents);
    expect(terminal?.width).toBeGreaterThanOrEqual(terminalWidth(screen));
    expect(terminal?.height).toBeGreaterThanOrEqual(Math.floor(terminalHeight(screen)));
    expect(picture?.width).toBeGreaterThanOrEqual(300);
    expect((lab ?? course)?.width).toBeGreaterThanOrEqual(300);
  });
});

test('on a laptop the terminal stays the largest when the timeline appears, and the picture keeps its size', () => {
  for (const isPictureWide of [false, true]) {
    const { terminal, ...others } = shown(LAPTOP, { isPictureWide, hasTimeline: true });
    expect(Object.keys(others)).toEqual(['lab', 'timeline', 'picture']);
    for (const { width, height } of Object.values(others))
      expect(width * height).toBeLessThan((terminal?.width ?? 0) * (terminal?.height ?? 0));
    expect(others.picture).toEqual(shown(LAPTOP, { isPictureWide }).picture);
  }
});

test('the browser leaves the step and the picture in view', () => {
  expect(Object.keys(shown(LAPTOP, { extras: ['browser'], front: ['browser'] }))).toEqual([
    'lab',
    'browser',
    'picture',
  ]);
});

test('at 150 % zoom the terminal keeps 80 columns, and the picture can take its place', () => {
  const zoomed = { ...LAPTOP, width: 911, height: 512 };
  const { terminal } = shown(zoomed, {});
  expect(terminal?.width).toBe(terminalWidth(zoomed));
  expect(shown(zoomed, { front: ['picture'] }).picture).toEqual(terminal);
});
