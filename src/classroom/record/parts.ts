import * as z from 'zod/mini';
import { count, statusSchema, text } from '../live/protocol';

/**
 * A student's record has their results and these parts: for each of their browsers, the latest run of each lab and the latest
 * work file. A browser writes only its own parts and numbers them, so requests may be repeated and may arrive in any order.
 */
export const partSchema = z.object({
  kind: z.enum(['run', 'work', 'earlier']),
  /** Empty for a work file. The earlier steps of a run have their fingerprint here. */
  lab: text,
  /** A random id of the browser. */
  device: z.string().check(z.regex(/^\w{1,40}$/)),
  sequence: count,
  /** The version of the record that the browser had merged. The part replaces other browsers' up to that version. */
  base: count,
});
export type Part = z.infer<typeof partSchema>;

export interface StoredPart extends Omit<Part, 'base'> {
  /** Given by the server, and higher than that of any earlier part in the record. */
  readonly version: number;
}

const summarySchema = z.pick(statusSchema, { activity: true, progress: true });

export const runContentSchema = z.object({
  /** It becomes part of an address that the instructor opens. */
  code: z.string().check(z.regex(/^QR1\.[\w-]+\.Q$/)),
  /** The fingerprint of the part with its earlier steps. */
  earlier: z.optional(text),
  mark: z.optional(z.unknown()),
  /** What the live view shows. Only the open lab's run has it. */
  summary: z.optional(summarySchema),
});

export const partWithEarlierWork = (parts: readonly StoredPart[], print: string): StoredPart | undefined =>
  parts.find(({ kind, lab }) => kind === 'earlier' && lab === print);

export interface RecordIndex {
  /** Newest first. */
  readonly parts: readonly StoredPart[];
  /** Each lab's best automatic result. */
  readonly results: readonly { readonly text: string; readonly rank: number }[];
}
