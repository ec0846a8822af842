import * as z from 'zod/mini';
import { fingerprint } from '../../engine/replay/fingerprint';
import { LIMITS } from './protocol';

/** A browser that waits for the instructor asks again this often. */
export const JOIN_POLL_MS = 1_500;

const typed = z
  .string()
  .check(z.trim(), z.normalize('NFC'), z.maxLength(LIMITS.nameLength), z.regex(/^\P{Cc}+$/u), z.regex(/[\p{L}\p{N}]/u));

export const applicationSchema = z.object({
  name: typed,
  /** The browser's secret for this attempt to join. A repeated request gets the same student. Pages of 0.12 send none. */
  ticket: z.optional(z.string().check(z.regex(/^\w{32}$/))),
  studentId: z.optional(typed),
  /** The student joins although the roster doesn't have them. */
  isUnlisted: z.optional(z.boolean()),
  /** The student is not the one who has joined under this name. */
  isNamesake: z.optional(z.boolean()),
});
export type Application = z.infer<typeof applicationSchema>;

export const decisionSchema = z.union([z.enum(['new', 'declined']), z.object({ student: z.string() })]);
export type Decision = z.infer<typeof decisionSchema>;

/** The students' link is always replaced. The personal invitations follow from the instructor's. */
export const renewalSchema = z.object({ includesInstructor: z.boolean() });
export type Renewal = z.infer<typeof renewalSchema>;

export const randomId = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

/** Both screens show it, so that the instructor can tell whose request they approve. */
export const requestNumber = (ticket: string): number =>
  1000 + (Number.parseInt(fingerprint(ticket).slice(0, 8), 16) % 9000);
