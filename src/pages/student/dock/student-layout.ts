import type { IJsonModel, IJsonTabNode, IJsonTabSetNode } from 'flexlayout-react';
import { type Extra, extraNamed } from './extras';
import { BARS, READING_WIDTH, type Screen, SPLITTER, terminalHeight, terminalWidth } from './screen';
import { extraTab, layoutOf, panelTab, split, TIMELINE, TOPOLOGY, tabSet, terminalSet, terminalTab } from './tabs';

/** What the workspace has to show. */
export interface Contents {
  readonly machines: readonly string[];
  /** The optional panels that are open. */
  readonly extras: readonly string[];
  /** Ids of tabs. Each tab set shows the first of them that it has. */
  readonly front: readonly string[];
  /** The picture is a diagram with a column for each machine, or has many machines. */
  readonly isPictureWide: boolean;
  readonly hasTimeline: boolean;
  /** Presenter mode shows the text as slides. */
  readonly hasSlides?: boolean;
  /** The percentage of the terminals' column that the Faults panel asks for. */
  readonly faultsShare: number;
}

/** Neither the step nor the picture can be used in a narrower column. */
const COLUMN_MIN = 300;
const STEP = { share: 0.26, min: 320, max: 460 };
const PICTURE = { share: 0.295, min: 380, max: 560 };
const WIDE_PICTURE = { share: 0.313, min: 428, max: 760 };
const TIMELINE_HEIGHT = { share: 0.265, min: 150, max: 320 };
/** Where there are only two columns, the picture stands above the terminals if the window is this high. */
const STACK_FROM = 700;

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

/** The default layout: the step, the terminals and the picture side by side, fitted to the screen and the contents. */
export function studentLayout(screen: Screen, contents: Contents): IJsonModel {
  const { machines, extras, front, isPictureWide, hasTimeline, faultsShare } = contents;
  const extrasAt = (place: Extra['place']) => extras.filter((name) => extraNamed(name)?.place === place).map(extraTab);
  const shownOf = (tabs: readonly IJsonTabNode[]) => front.find((id) => tabs.some((tab) => tab.id === id));
  const showing = (set: IJsonTabSetNode): IJsonTabSetNode => {
    const tabs = set.children as IJsonTabNode[];
    const selected = tabs.findIndex(({ id }) => id === shownOf(tabs));
    return selected < 0 ? set : { ...set, selected };
  };

  const height = screen.height - BARS;
  const hasThreeColumns = screen.width >= terminalWidth(screen) + 2 * (COLUMN_MIN + SPLITTER);
  const timelineHeight = Math.min(sized(height, TIMELINE_HEIGHT), height - SPLITTER - terminalHeight(screen));
  const isTimelineBelow = hasThreeColumns && timelineHeight >= TIMELINE_HEIGHT.min;
  const timeline = hasTimeline ? [panelTab(TIMELINE)] : [];
  const texts = [panelTab('lab'), ...extrasAt('lab')];
  const pictures = [panelTab(TOPOLOGY), ...(isTimelineBelow ? [] : timeline), ...extrasAt(TOPOLOGY)];
  const terminals = [...machines.map(terminalTab), ...extrasAt('terminals')];
  const below = [...(isTimelineBelow ? timeline : []), ...extrasAt('below')];
  const isReading = shownOf(texts) === 'course';

  if (contents.hasSlides) {
    const terminal = Math.min(terminalWidth(screen), screen.width - COLUMN_MIN);
    return layoutOf([
      { ...showing(tabSet(0, texts)), minWidth: 0, maxWidth: 0 },
      showing(terminalSet(terminal, [...terminals, ...below])),
      showing(tabSet(screen.width - terminal, pictures)),
    ]);
  }

  if (!hasThreeColumns) {
    const text = Math.max(
      COLUMN_MIN,
      Math.min(isReading ? READING_WIDTH : STEP.min, screen.width - SPLITTER - terminalWidth(screen)),
    );
    const rest = screen.width - SPLITTER - text;
    const work =
      screen.height >= STACK_FROM
        ? split(rest, [showing(tabSet(48, pictures)), showing(terminalSet(52, [...terminals, ...below]))])
        : showing(terminalSet(rest, [...pictures, ...terminals, ...below]));
    return layoutOf([showing(tabSet(text, texts)), work]);
  }

  const [text, picture] = sideWidths(screen, isReading, isPictureWide);
  const terminal = screen.width - 2 * SPLITTER - text - picture;
  const share = extrasAt('below').length > 0 ? faultsShare : (100 * timelineHeight) / height;
  const middle =
    below.length === 0
      ? showing(terminalSet(terminal, terminals))
      : split(terminal, [showing(terminalSet(100 - share, terminals)), showing(tabSet(share, below))]);
  return layoutOf([showing(tabSet(text, texts)), middle, showing(tabSet(picture, pictures))]);
}
