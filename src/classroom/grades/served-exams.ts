import { resultDigest } from '../../engine/class/digest';
import { fingerprint } from '../../engine/replay/fingerprint';
import type { Entries } from '../gradebook/entries';
import type { Submission } from '../roster/submissions';
import { ADMITTED, SERVED_EXAMS, SITTING, valuesUnder } from './keys';

/** The labs in which a result needs a sitting. One that has sittings stays among them when it leaves the course. */
export function servedExamsIn(entries: Entries): Set<string> {
  const inCourse: string[] = JSON.parse(entries.get(SERVED_EXAMS) || '[]');
  const sat = valuesUnder<{ lab: string }>(entries, SITTING).map(({ lab }) => lab);
  return new Set([...inCourse, ...sat]);
}

/** The digests of the results that count without a sitting, because the class had them before a server ran their exam. */
export const admittedIn = (entries: Entries): Set<string> => new Set(valuesUnder<string[]>(entries, ADMITTED).flat());

function admission(digests: readonly string[]): [string, string][] {
  const value = JSON.stringify(digests);
  return digests.length > 0 ? [[ADMITTED + fingerprint(value), value]] : [];
}

/** The entries that change when the server runs `exams`. `results` are all that the class has. */
export function servedExamChanges(
  entries: Entries,
  exams: readonly string[],
  results: Iterable<{ readonly label: { readonly lab: string; readonly digest: string } }>,
): [string, string][] {
  const value = JSON.stringify(exams);
  if (value === (entries.get(SERVED_EXAMS) || '[]')) return [];

  const known = servedExamsIn(entries);
  const earlier = [...results].filter(({ label: { lab } }) => exams.includes(lab) && !known.has(lab));
  return [...admission(earlier.map(({ label }) => label.digest)), [SERVED_EXAMS, value]];
}

/** A backup without served exams, such as one of 1.1.0, keeps its grades in a class that has them. */
export const restoredAdmission = (saved: Entries, results: readonly Submission[]): [string, string][] =>
  servedExamsIn(saved).size > 0 ? [] : admission(results.map(({ text }) => resultDigest(text)));
