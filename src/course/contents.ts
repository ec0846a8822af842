import source from '../../content/course/contents.yaml?data';
import { type CourseEdition, FIRST_EDITION } from './editions';
import { contentsSchema, type Entry } from './schema';

const contents = contentsSchema.parse(source);

/** `PARTS` groups the chapters in the learning order. */
export const { topics: TOPICS, parts: PARTS, exercises2025: EXERCISES_2025 } = contents;

/** All chapters in the learning order. */
export const ENTRIES: readonly Entry[] = PARTS.flatMap(({ chapters }) => chapters);

const EXERCISES: Record<CourseEdition, readonly string[]> = {
  2023: contents.slideLabs,
  2025: EXERCISES_2025.map(({ lab }) => lab),
};

const LEFT_OUT: Record<CourseEdition, readonly string[]> = {
  2023: EXERCISES[2025].filter((id) => !EXERCISES[2023].includes(id)),
  2025: EXERCISES_2025.flatMap(({ replaces }) => replaces ?? []),
};

/** The labs of a chapter or skill that an edition lists. The others still open by their links. */
export const labsOf = ({ labs }: { readonly labs: readonly string[] }, edition = FIRST_EDITION): string[] =>
  labs.filter((id) => !LEFT_OUT[edition].includes(id));

export const explainersOf = ({ explainers, optionalExplainers }: Entry) => [...explainers, ...optionalExplainers];

/** The ids of all of a chapter's questions. Each explainer is one of them, unless it is optional. */
export const questionsOf = ({ explainers, questions, newQuestions }: Entry) => [
  ...explainers,
  ...questions,
  ...newQuestions,
];
