import { type IJsonModel, Model, type Node, TabSetNode } from 'flexlayout-react';
import { describe, expect, test } from 'vitest';
import { BARS, presentedFontSize, type Screen, SPLITTER, terminalHeight, terminalWidth } from './screen';
import { type Contents, studentLayout, THREE_COLUMNS } from './student-layout';

const LAPTOP: Screen = { width: 1366, height: 768, fontSize: 14 };
const LAB: Contents = {
  extras: [],
  front: [],
  sizes: {},
  maximized: null,
  hasText: true,
  isPresenting: false,
  hasSlides: false,
  isPictureWide: false,
  hasTimeline: false,
  faultsShare: 50,
};

/** The size of each panel that is in front. */
function sizesOf(layout: IJsonModel, screen: Screen): Record<string, { width: number; height: number }> {
  const sizes: ReturnType<typeof sizesOf> = {};
  const visit = (node: Node, size: { width: number; height: number }, along: 'width' | 'height') => {
    if (node instanceof TabSetNode) {
      sizes[node.getSelectedNode()?.getId() ?? ''] = size;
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
    const { terminals, picture, lab, course } = shown(screen, contents);
    expect(terminals?.width).toBeGreaterThanOrEqual(terminalWidth(screen));
    expect(terminals?.height).toBeGreaterThanOrEqual(Math.floor(terminalHeight(screen)));
    expect(picture?.width).toBeGreaterThanOrEqual(300);
    expect((lab ?? course)?.width).toBeGreaterThanOrEqual(300);
  });
});

test('on a laptop the terminal stays the largest when the timeline appears, and the picture keeps its size', () => {
  for (const isPictureWide of [false, true]) {
    const { terminals, ...others } = shown(LAPTOP, { isPictureWide, hasTimeline: true });
    expect(Object.keys(others)).toEqual(['lab', 'timeline', 'picture']);
    for (const { width, height } of Object.values(others))
      expect(width * height).toBeLessThan((terminals?.width ?? 0) * (terminals?.height ?? 0));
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
  const { terminals } = shown(zoomed, {});
  expect(terminals?.width).toBe(terminalWidth(zoomed));
  expect(shown(zoomed, { front: ['picture'] }).picture).toEqual(terminals);
});

test('the picture has room for its rows where the screen allows', () => {
  expect(shown({ ...LAPTOP, height: 650 }, {}).picture?.width).toBeGreaterThanOrEqual(430);
  expect(shown({ ...LAPTOP, width: 1280 }, { hasText: false }).picture?.width).toBeGreaterThanOrEqual(430);
});

test('without a text there is no column for one, until a panel needs it', () => {
  expect(Object.keys(shown(LAPTOP, { hasText: false }))).toEqual(['terminals', 'picture']);
  expect(Object.keys(shown(LAPTOP, { hasText: false, extras: ['support'] }))).toEqual([
    'support',
    'terminals',
    'picture',
  ]);
});

test.each([
  { width: 1024, height: 768, own: 14, presented: 16 },
  { width: 1280, height: 720, own: 14, presented: 20 },
  { width: 1280, height: 720, own: 18, presented: 22 },
  { width: 1920, height: 1080, own: 14, presented: 20 },
])(
  'presenting at $width px with type of $own px leaves 80 columns and the whole height',
  ({ own, presented, ...size }) => {
    const screen = { ...size, fontSize: presentedFontSize(own, size.width) };
    expect(screen.fontSize).toBe(presented);

    const sizes = { [THREE_COLUMNS]: [1, 1, 1], 'without-text': [1, 1] };
    for (const contents of [{}, { hasText: false }, { hasSlides: true, extras: ['course'] }]) {
      const { terminals } = shown(screen, { ...contents, sizes, isPresenting: true });
      expect(terminals?.width).toBeGreaterThanOrEqual(terminalWidth(screen));
      expect(terminals?.height).toBe(size.height - BARS);
    }
  },
);

test('dragged dividers stay when a panel opens', () => {
  const { lab, terminals, picture } = shown(LAPTOP, { sizes: { [THREE_COLUMNS]: [1, 1, 1] }, extras: ['faults'] });
  expect([lab?.width, terminals?.width, picture?.width]).toEqual([452, 452, 452]);
});
