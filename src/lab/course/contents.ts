import { parse } from 'yaml';
import source from '../../../content/course/contents.yaml?raw';
import { type Chapter, chapterSchema, contentsSchema, type Entry } from './schema';

export const { topics: TOPICS, parts: PARTS } = contentsSchema.parse(parse(source));

/** All chapters in the order of the course. */
export const ENTRIES: readonly Entry[] = PARTS.flatMap(({ chapters }) => chapters);

const files = import.meta.glob<string>('../../../content/course/chapters/*.yaml', { query: '?raw', import: 'default' });

/** Each chapter is a separate chunk, loaded on demand. */
export async function loadChapter(id: string): Promise<Chapter> {
  const load = files[`../../../content/course/chapters/${id}.yaml`];
  if (!load) throw new Error(`the course has no chapter "${id}"`);
  return chapterSchema.parse(parse(await load()));
}
