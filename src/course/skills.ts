import * as z from 'zod/mini';
import source from '../../content/course/skills.yaml?data';
import { TOPIC_IDS } from '../drills/topics';
import { ENTRIES } from './contents';

const ids = z._default(z.array(z.string()), []);

const skillSchema = z.strictObject({
  id: z.string(),
  title: z.strictObject({ ko: z.string(), en: z.string() }),
  chapters: ids,
  labs: ids,
  topic: z.optional(z.enum(TOPIC_IDS)),
  causes: ids,
  prediction: z.optional(z.enum(['quorate', 'fenced', 'place'])),
});

/** Labs get their skills here and not in `lab.yaml`, where a change would make a new revision. */
export const SKILLS = z
  .array(skillSchema)
  .parse(source)
  .map((skill) => {
    const chapters = ENTRIES.filter(({ id }) => skill.chapters.includes(id));
    return { ...skill, chapters, labs: [...chapters.flatMap(({ labs }) => labs), ...skill.labs] };
  });

export type Skill = (typeof SKILLS)[number];
