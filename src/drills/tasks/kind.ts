/** The file format of a kind of task. docs/instructors/tasks.md describes each field. */
import * as z from 'zod/mini';
import { allowance, check } from '../../lab/format/check-schema';
import { list, translated, word } from '../../lab/format/schema-fields';
import { BASE_IDS, usesPacemaker } from '../bases';
import { TASK_SKILLS } from './code';

const text = z.string().check(z.minLength(1), z.maxLength(4000));
const name = z.string().check(z.regex(/^[a-z0-9-]{1,60}$/));

const taskCheck = z.extend(z.omit(check, { answer: true }), {
  after: z.optional(text),
  /** It must pass before the restart too, because a daemon has to load the change. */
  inEffect: z.optional(z.boolean()),
  each: z.optional(z.enum(['nodes', 'others'])),
});

/** What a kind says for all its requirements, or a requirement for itself. */
const part = {
  ...allowance.shape,
  values: z.optional(z.record(z.string(), list(word, 1))),
  request: z.optional(translated),
  explanation: z.optional(translated),
  setup: z.optional(text),
  checks: z.optional(list(taskCheck, 1)),
  /** The condition that the change is in effect. With it, the service must not be interrupted. */
  live: z.optional(text),
  /** The commands with which the solutions and the mistake all begin. */
  prepare: z.optional(text),
  solutions: z.optional(list(text, 2)),
  mistake: z.optional(text),
};

const base = z.enum(BASE_IDS.filter(usesPacemaker));

const requirement = z.strictObject({
  id: name,
  ...part,
  /** What it says on one base only. */
  onBase: z.optional(z.partialRecord(base, z.strictObject(part))),
});

export const kindSchema = z.strictObject({
  skill: z.enum(TASK_SKILLS),
  edition: z.optional(z.int().check(z.minimum(1))),
  minutes: z.int().check(z.minimum(1), z.maximum(30)),
  bases: list(base, 1),
  /** No exam has two kinds that touch the same thing. */
  touches: z.optional(list(name)),
  /** It changes too much to share an exam's site. */
  standalone: z.optional(z.boolean()),
  machines: z.optional(list(z.enum(['store', 'spare']))),
  /** The names of empty disks that the nodes share. */
  disks: z.optional(list(z.string().check(z.regex(/^vd[b-z]$/)))),
  title: translated,
  hint: translated,
  /** The documentation that the first solution follows. */
  source: z.optional(text),
  ...part,
  requirements: list(requirement, 1),
});

export type Kind = z.infer<typeof kindSchema> & {
  readonly id: string;
  /** An instructor wrote it. */
  readonly isOwn?: true;
};
export type Requirement = Kind['requirements'][number];
export type TaskCheck = z.infer<typeof taskCheck>;
