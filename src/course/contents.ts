import { parse } from 'yaml';
import source from '../../content/course/contents.yaml?raw';
import { contentsSchema, type Entry } from './schema';

const contents = contentsSchema.parse(parse(source));

/** `PARTS` groups the chapters in the learning order. */
export const { topics: TOPICS, parts: PARTS } = contents;

/** All chapters in the learning order. */
export const ENTRIES: readonly Entry[] = PARTS.flatMap(({ chapters }) => chapters);

/** The same chapters in the order of the lecture slides. */
export const SLIDE_PARTS: typeof PARTS = contents.slideParts.map(({ chapters, ...part }) => ({
  ...part,
  chapters: chapters.flatMap((id) => ENTRIES.filter((entry) => entry.id === id)),
}));

export const ORDERS = ['learning', 'slides'] as const;
export type Order = (typeof ORDERS)[number];

export const partsOf = (order: Order) => (order === 'slides' ? SLIDE_PARTS : PARTS);

/** The labs that follow a chapter. The slides keep only their own exercises there, since the others need later chapters. */
export const labsAfter = ({ labs }: Entry, order: Order): string[] =>
  labs.filter((id) => order === 'learning' || contents.slideLabs.includes(id));

/** The labs that an order leaves for after its last chapter. */
export const furtherLabs = (order: Order): string[] =>
  ENTRIES.flatMap((entry) => entry.labs.filter((id) => !labsAfter(entry, order).includes(id)));

/** The ids of all of a chapter's questions. Each explainer is also asked as a question. */
export const questionsOf = ({ explainers, questions, newQuestions }: Entry) => [
  ...explainers,
  ...questions,
  ...newQuestions,
];
