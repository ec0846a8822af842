import * as z from 'zod/mini';
import { AREA_IDS } from './areas';
import { BASE_IDS } from './bases';
import { TOPIC_IDS } from './topics';

/** The format of a cause's file. docs/instructors/drills.md describes each field. */

/** The abilities of a cluster. Two causes combine unless one breaks an ability that the other breaks or needs. */
export const ABILITIES = [
  'fencing',
  'quorum',
  'boot',
  'takeover',
  'stop',
  'recovery',
  'storage',
  'repository',
] as const;

/** What the ticket reports. The prover checks that it is true. */
export const SYMPTOMS = ['down', 'degraded', 'restart', 'duplicate'] as const;

const text = z.string().check(z.minLength(1), z.maxLength(4000));
const translated = z.strictObject({ ko: text, en: text });
const abilities = z.optional(z.array(z.enum(ABILITIES)));
const bases = z.array(z.enum(BASE_IDS)).check(z.minLength(1));
const clue = z.strictObject({ look: text, shows: text, lacks: z.optional(text), sound: z.optional(z.boolean()) });
const clues = z.array(clue).check(z.minLength(1), z.maxLength(5));

export const causeSchema = z.strictObject({
  topic: z.enum(TOPIC_IDS),
  area: z.optional(z.enum(AREA_IDS)),
  /** The edition of the library that added it. Links to a set of drills name the edition that they draw from. */
  edition: z.optional(z.int().check(z.minimum(1))),
  bases,
  /** Every drill enforces SELinux's labels. Before 2.0.0 only a cause with this did, which `released/` needs to know. */
  enforcesLabels: z.optional(z.boolean()),
  title: translated,
  explanation: translated,
  breaks: abilities,
  needs: abilities,
  /** Sound work that the mistake builds on. It is part of the healthy cluster. */
  setup: z.optional(text),
  /** What `setup` adds, and a repair must leave running. */
  resources: z.optional(z.array(z.string().check(z.regex(/^[\w:.-]{1,64}$/)))),
  change: z.optional(text),
  /** The change alone leaves a cluster that looks healthy and fails the exam. */
  latent: z.optional(z.boolean()),
  incident: z.optional(
    z.strictObject({
      symptom: z.enum(SYMPTOMS),
      bases: z.optional(bases),
      needs: abilities,
      do: text,
      undo: z.optional(text),
      clues: z.optional(clues),
      log: text,
    }),
  ),
  clues,
  cure: z.array(z.strictObject({ while: text, type: text })).check(z.minLength(1), z.maxLength(5)),
  wrong: z.optional(z.record(z.string().check(z.regex(/^[a-z0-9-]+$/)), text)),
});

export type Cause = z.infer<typeof causeSchema> & { readonly id: string };
export type Clue = z.infer<typeof clue>;
export type TicketSymptom = (typeof SYMPTOMS)[number];
