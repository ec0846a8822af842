import { type Chapter, chapterSchema, type Outputs, outputsSchema } from './schema';

const files = import.meta.glob<unknown>('../../content/course/{chapters,outputs}/*.yaml', {
  query: '?data',
  import: 'default',
});

/** Each file is a separate chunk, loaded on demand. */
async function load(path: string): Promise<unknown> {
  const read = files[`../../content/course/${path}.yaml`];
  if (!read) throw new Error(`the course has no file "${path}.yaml"`);
  return await read();
}

export const loadChapter = async (id: string): Promise<Chapter> => chapterSchema.parse(await load(`chapters/${id}`));

/** The outputs are recorded by test/integration/course/course.release.test.ts, so that readers don't wait for a simulation. */
export const loadOutputs = async (id: string): Promise<Outputs> => outputsSchema.parse(await load(`outputs/${id}`));
