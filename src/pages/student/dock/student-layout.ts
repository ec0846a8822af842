import type { IJsonModel, IJsonRowNode, IJsonTabNode, IJsonTabSetNode } from 'flexlayout-react';
import { entryOf } from '../../../kernel/records';
import { type Extra, extraNamed } from './extras';
import { BARS, COLUMN_MIN, READING_WIDTH, type Screen, SPLITTER, terminalHeight, terminalWidth } from './screen';
import { LAB, TERMINALS, TIMELINE, TOPOLOGY } from './tabs';

/** What the user has done to the workspace. */
export interface Choices {
  /** The optional panels that are open. */
  readonly extras: readonly string[];
  /** Ids of panels, the last shown first. Each place shows the first of them that it has. */
  readonly front: readonly string[];
  /** The weights of the rows whose dividers were dragged, by the rows' ids. */
  readonly sizes: Readonly<Record<string, readonly number[]>>;
}

/** What the workspace has to show. */
export interface Contents extends Choices {
  /** The panel that has the whole workspace. */
  readonly maximized: string | null;
  /** The activity has a text: a lab's, or notes on a cluster. */
  readonly hasText: boolean;
  /** The picture is a diagram with a column for each machine, or has many machines. */
  readonly isPictureWide: boolean;
  readonly hasTimeline: boolean;
  readonly isPresenting: boolean;
  /** Presenter mode shows a chapter as slides, over the workspace. */
  readonly hasSlides: boolean;
  /** The percentage of the terminals' column that the Faults panel asks for. */
  readonly faultsShare: number;
}

const STEP = { share: 0.24, min: 320, max: 460 };
/** Its minimum is what a row for each machine needs, with whole names. */
const PICTURE = { share: 0.295, min: 430, max: 560 };
const WIDE_PICTURE = { share: 0.313, min: 430, max: 760 };
const PICTURE_WITHOUT_TEXT = { share: 0.4, min: 430, max: 760 };
const TIMELINE_HEIGHT = { share: 0.265, min: 150, max: 320 };
/** Where there are only two columns, the picture stands above the terminals if the window is this high. */
const STACK_FROM = 700;

/** The id of the row of text, terminals and picture. */
export const THREE_COLUMNS = 'three-columns';

const sized = (whole: number, { share, min, max }: typeof STEP) => Math.min(max, Math.max(min, share * whole));

/** The widths of the text and the picture. They get what their contents need, and give way until the terminal has 80 columns. */
function sideWidths(screen: Screen, isReading: boolean, isPictureWide: boolean): [text: number, picture: number] {
  const room = screen.width - 2 * SPLITTER - terminalWidth(screen);
  const text = isReading ? READING_WIDTH : sized(screen.width, STEP);
  const picture = sized(screen.width, isPictureWide ? WIDE_PICTURE : PICTURE);
  if (text + picture <= room) return [text, picture];
  const shrunk = Math.max(COLUMN_MIN, isReading ? room - text : Math.min(picture, room - STEP.min));
  return [room - shrunk, shrunk];
}

function tabOf(id: string): IJsonTabNode {
  const isExtra = extraNamed(id) !== undefined;
  return { type: 'tab', id, name: id, component: isExtra ? 'extra' : id, enableClose: isExtra };
}

/** Makes the places and the rows of a layout, as the user has left them. */
function partsFor({ front, sizes, maximized, isPresenting }: Contents) {
  const shownOf = (ids: readonly string[]) =>
    front.find((id) => ids.includes(id)) ?? (ids.includes(TERMINALS) ? TERMINALS : ids[0]);

  const place = (weight: number, ids: readonly string[]): IJsonTabSetNode => ({
    type: 'tabset',
    weight,
    children: ids.map(tabOf),
    selected: ids.indexOf(shownOf(ids) ?? ''),
    maximized: shownOf(ids) === maximized,
    // An optional panel has its close button there.
    enableTabStrip: ids.length > 1 || ids.some(extraNamed),
  });

  /** Rows within rows alternate between the two directions. */
  const row = (name: string, weight: number, parts: (IJsonTabSetNode | IJsonRowNode)[]): IJsonRowNode => {
    // Widths that suit a desk would take the 80 columns from a projector.
    const id = isPresenting ? `${name}-presented` : name;
    const dragged = entryOf(sizes, id);
    const children = parts.map((part, at) => ({ ...part, weight: dragged?.[at] ?? part.weight }));
    return { type: 'row', id, weight, children };
  };

  return { shownOf, place, row };
}

function columnsOf(screen: Screen, contents: Contents): IJsonRowNode {
  const { extras, hasText, hasSlides, hasTimeline, faultsShare } = contents;
  const { shownOf, place, row } = partsFor(contents);
  const extrasAt = (where: Extra['place']) => extras.filter((name) => extraNamed(name)?.place === where);

  const texts = hasSlides ? [] : [...(hasText ? [LAB] : []), ...extrasAt(LAB)];
  const isReading = shownOf(texts) === 'course';
  const sides = texts.length > 0 ? 2 : 1;
  const isSideBySide = sides === 1 || screen.width >= terminalWidth(screen) + 2 * (COLUMN_MIN + SPLITTER);

  const height = screen.height - BARS;
  const timelineHeight = Math.min(sized(height, TIMELINE_HEIGHT), height - SPLITTER - terminalHeight(screen));
  const isTimelineBelow = isSideBySide && !hasSlides && timelineHeight >= TIMELINE_HEIGHT.min;
  const timeline = hasTimeline ? [TIMELINE] : [];
  const pictures = [TOPOLOGY, ...(isTimelineBelow ? [] : timeline), ...extrasAt(TOPOLOGY)];
  const terminals = [TERMINALS, ...extrasAt(TERMINALS)];
  const below = [...(isTimelineBelow ? timeline : []), ...extrasAt('below')];

  const middle = (width: number) => {
    if (below.length === 0 || hasSlides) return place(width, [...terminals, ...below]);
    const hasFaults = extrasAt('below').length > 0;
    const share = hasFaults ? faultsShare : (100 * timelineHeight) / height;
    const parts = [place(100 - share, terminals), place(share, below)];
    return row(hasFaults ? `above-faults-${faultsShare}` : 'above-timeline', width, parts);
  };
  /** Of a single column beside 80 columns of terminal. */
  const besideTerminal = (wanted: number) =>
    Math.max(COLUMN_MIN, Math.min(wanted, screen.width - SPLITTER - terminalWidth(screen)));
  const rest = (side: number) => screen.width - SPLITTER - side;

  if (texts.length === 0) {
    const picture = besideTerminal(sized(screen.width, PICTURE_WITHOUT_TEXT));
    return row('without-text', 100, [middle(rest(picture)), place(picture, pictures)]);
  }

  if (isSideBySide) {
    const [text, picture] = sideWidths(screen, isReading, contents.isPictureWide);
    const parts = [place(text, texts), middle(rest(text) - SPLITTER - picture), place(picture, pictures)];
    return row(isReading ? 'reading' : THREE_COLUMNS, 100, parts);
  }

  // The audience reads the terminal, so it keeps its height, and the lecturer turns from the text to the picture.
  if (contents.isPresenting) {
    const side = besideTerminal(READING_WIDTH);
    return row('shared-side', 100, [middle(rest(side)), place(side, [...texts, ...pictures])]);
  }

  const text = besideTerminal(isReading ? READING_WIDTH : STEP.min);
  const work =
    screen.height >= STACK_FROM
      ? row('below-picture', rest(text), [place(48, pictures), place(52, [...terminals, ...below])])
      : place(rest(text), [...pictures, ...terminals, ...below]);
  return row(isReading ? 'two-columns-reading' : 'two-columns', 100, [place(text, texts), work]);
}

/** The step, the terminals and the picture side by side, fitted to the screen and the contents. */
export const studentLayout = (screen: Screen, contents: Contents): IJsonModel => ({
  global: {
    enableEdgeDock: false,
    tabEnableDrag: false,
    tabSetEnableDrag: false,
    tabSetEnableDrop: false,
    tabSetEnableDivide: false,
    tabSetMinWidth: 160,
    tabSetMinHeight: 90,
  },
  layout: columnsOf(screen, contents),
});
