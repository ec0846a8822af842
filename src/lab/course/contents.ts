import { parse } from 'yaml';
import source from '../../../content/course/contents.yaml?raw';
import { type Chapter, chapterSchema, contentsSchema, type Entry } from './schema';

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

const files = import.meta.glob<string>('../../../content/course/chapters/*.yaml', { query: '?raw', import: 'default' });

/** Each chapter is a separate chunk, loaded on demand. */
export async function loadChapter(id: string): Promise<Chapter> {
  const load = files[`../../../content/course/chapters/${id}.yaml`];
  if (!load) throw new Error(`the course has no chapter "${id}"`);
  return chapterSchema.parse(parse(await load()));
}
