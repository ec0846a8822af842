/** The room that the workspace's layout leaves for the drawing. */
import { BARS, presentedFontSize } from '../../../../src/pages/student/dock/screen';
import { type Contents, studentLayout } from '../../../../src/pages/student/dock/student-layout';
import { TOPOLOGY } from '../../../../src/pages/student/dock/tabs';
import { childrenOf, placesIn } from '../../../../src/pages/student/dock/terminals/stored-panes';
import type { PictureRoom } from '../../../../src/pages/student/topology/choose-picture';
import { withReserve } from '../../../../src/pages/student/topology/use-steady-height';

const FONT_SIZE = 14;

/** Heights from the style sheets. */
const HEADLINE = 72;
const TIME_STRIP = 58;
/** The choice of a subject, or the customers' switch. */
const ROW_OF_BUTTONS = 28;
const PRESENTER_STRIP = 60;

const LAB: Contents = {
  extras: [],
  front: [],
  sizes: {},
  maximized: null,
  hasText: true,
  isPictureWide: false,
  hasTimeline: false,
  isPresenting: false,
  hasSlides: false,
  faultsShare: 50,
};

const USES: Readonly<Record<string, Partial<Contents>>> = {
  'beside a text': {},
  'wide beside a text': { isPictureWide: true },
  'without a text': { hasText: false },
  presented: { hasText: false, isPresenting: true },
};

/** The weight of an undragged column is its width. */
function pictureWidth(width: number, height: number, contents: Contents): number {
  const fontSize = contents.isPresenting ? presentedFontSize(FONT_SIZE, width) : FONT_SIZE;
  const { layout } = studentLayout({ width, height, fontSize }, contents);
  const place = placesIn(layout).find((each) => childrenOf(each).some(({ id }) => id === TOPOLOGY));

  return Math.round(place?.weight ?? 0);
}

function roomsAt(width: number, height: number): [name: string, room: PictureRoom][] {
  return Object.entries(USES).flatMap(([use, differences]) => {
    const contents = { ...LAB, ...differences };
    const name = `${use} at ${width}×${height}`;
    const whole = height - BARS - HEADLINE - (contents.isPresenting ? PRESENTER_STRIP : 0);
    const room = (boxHeight: number) => ({
      width: pictureWidth(width, height, contents),
      height: withReserve(boxHeight),
      boxHeight,
    });

    return [
      [name, room(whole)],
      [`${name}, with all controls`, room(whole - TIME_STRIP - ROW_OF_BUTTONS)],
    ];
  });
}

export const PANELS = [...roomsAt(1280, 720), ...roomsAt(1366, 650)];
