/**
 * What a lab's ids are hashed from. Up to 1.4.0, a lab's format chose how it was graded, and that choice went into the ids.
 * Results and classes store them, so it still does, although it no longer decides a grade. Nothing here may change.
 */
import type { LabFile } from '../schema';

type Formats = Pick<LabFile, 'format' | 'grading'>;

/** The marks in the hash, each with the first format that has it. */
const MARKS = {
  effects: 8,
  experiments: 9,
  packagedPrograms: 10,
  extendedReview: 10,
  oneJudge: 11,
  everySample: 12,
  oneAssessment: 13,
};

/** What `survives: all` is hashed as: the kinds that each format added. Below format 5 it stays `all`. */
const KINDS_BY_FORMAT = {
  1: 'power-off freeze isolate split kill move storage-path storage-server quorum-device cold-restart',
  5: 'reboot uplink slow-start second-fault dependency',
  8: 'rule-time',
  11: 'link panic corosync standby',
};

/** For its ids, and only there, a lab without `format` has format 1. */
const hashedFormat = ({ format = 1, grading = format }: Formats): number => Math.max(format, grading);

const kindsOf = (format: number): string[] =>
  Object.entries(KINDS_BY_FORMAT).flatMap(([first, kinds]) => (format >= Number(first) ? kinds.split(' ') : []));

export function hashedStart(start: Pick<LabFile, 'enforcesLabels'>, lab: Formats): object {
  // Without a format, switching labels off changes the start, so it has to change the ids too.
  if (lab.format === undefined && lab.grading === undefined) return start;

  return { ...start, enforcesLabels: (start.enforcesLabels ?? hashedFormat(lab) >= 6) || undefined };
}

export function hashedGrading(judged: unknown, lab: Formats): object {
  const format = hashedFormat(lab);
  const marks = Object.entries(MARKS).flatMap(([name, first]) => (format >= first ? [[name, true]] : []));
  return { ...(withMarkedChecks(judged, format) as object), ...Object.fromEntries(marks) };
}

function withMarkedChecks(value: unknown, format: number): unknown {
  if (Array.isArray(value)) return value.map((entry) => withMarkedChecks(entry, format));
  if (typeof value !== 'object' || value === null) return value;

  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => {
      if (key === 'servedAt' && format >= 5) return [key, { ...inner, isJudged: true }];
      if (key === 'unharmed' && format >= 13) return [key, { ...inner, needsProof: true }];
      if (key === 'survives' && inner === 'all' && format >= 5) return [key, kindsOf(format)];
      return [key, withMarkedChecks(inner, format)];
    }),
  );
}
