import { parse } from 'yaml';
import source from '../../content/course/contents.yaml?raw';
import { contentsSchema, type Entry } from './schema';

const contents = contentsSchema.parse(parse(source));

/** `PARTS` groups the chapters in the learning order. */
export const { topics: TOPICS, parts: PARTS } = contents;

/** All chapters in the learning order. */
export const ENTRIES: readonly Entry[] = PARTS.flatMap(({ chapters }) => chapters);

/** The same chapters in the order of the lecture slides. */
export const SLIDE_PARTS: typeof PARTS = contents.slideParts.map(({ title, chapters }) => ({
  title,
  chapters: chapters.flatMap((id) => ENTRIES.filter((entry) => entry.id === id)),
}));

export const ORDERS = ['learning', 'slides'] as const;
export const partsOf = (order: (typeof ORDERS)[number]) => (order === 'slides' ? SLIDE_PARTS : PARTS);

/** The ids of all of a chapter's questions. Each explainer is also asked as a question. */
export const questionsOf = ({ explainers, questions, newQuestions }: Entry) => [
  ...explainers,
  ...questions,
  ...newQuestions,
];
