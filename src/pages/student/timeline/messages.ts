/** Words of the timeline's lanes, in English. The Korean ones have the same keys; the compiler checks. */
export const en = {
  asList: 'As a list',
  moment: 'Moment shown',
  now: 'now',
  keys: 'Arrow keys: event by event. Page Up and Down: a minute. End: back to now.',
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  past: (time: string) => `You see ${time}`,
  otherPast: (time: string) => `The other future, ${time}`,
  fork: 'Go on from here',
  present: 'Back to now',
  own: 'This future',
  compare: 'Compare',
  nowhere: 'runs nowhere',
  other: 'The other future',
  share: 'Copy link',
  shareHint: 'A link that plays this run again on another computer',
  sharedPrint: (print: string) => `Link copied. World ${print}`,
  tooLong: () => 'This run is too long for a link. Export the world as a file instead.',
  opened: (print: string) => `Played again to the byte. World ${print}`,
  notOpened: (why: string) => `The run in this link can’t be played: ${why}. Your world is unchanged.`,
  playing: () => 'Playing the run in the link…',
  show: 'Show this moment',
  close: 'Close',
  noCause: 'Nothing in the world caused this: somebody did it.',
  because: 'because',
};

export type TimelineWords = {
  [K in keyof typeof en]: (typeof en)[K] extends string ? string : (typeof en)[K];
};
