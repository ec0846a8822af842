import * as z from 'zod/mini';
import { recover } from '../../kernel/expected-errors';
import type { LabFiles } from '../../lab/format/files';
import { translated } from '../../lab/format/schema-fields';
import { TASK_KEY } from '../lab-files';
import { TOPIC_IDS } from '../topics';

const answer = {
  goal: z.string(),
  title: translated,
  explanation: translated,
  /** The documentation that the solution follows. */
  source: z.optional(z.string()),
  /** Empty in a class's paper, which may be sat again. */
  solution: z.array(z.object({ machine: z.string(), command: z.string() })),
};

/** What the review says. With it, a lab needs no library, and may have an instructor's kinds. */
const keySchema = z.object({
  tasks: z.array(
    z.object({ ...answer, kind: z.string(), isOwnKind: z.boolean(), skill: z.string(), hint: translated }),
  ),
  /** Only an exam has one. */
  fault: z.optional(z.object({ ...answer, cause: z.string(), topic: z.enum(TOPIC_IDS) })),
});

export type TaskKey = z.infer<typeof keySchema>;

/** Null unless the lab is a task or a drawn exam. */
export function readTaskKey(files: LabFiles): TaskKey | null {
  const value: unknown = recover(SyntaxError, null, () => JSON.parse(files[TASK_KEY] ?? ''));
  return z.safeParse(keySchema, value).data ?? null;
}
