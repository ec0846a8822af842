import * as z from 'zod/mini';
import { recover } from '../kernel/expected-errors';
import type { LabFiles } from '../lab/format/files';
import { LabError, problemIn } from '../lab/format/problem';
import { readLab } from '../lab/format/read-lab';
import { studentEdition } from '../lab/format/student-edition';
import { chooseDrill } from './choose';
import { codeOf, drillOfCode } from './code';
import type { Drill } from './drill';
import { drillLab } from './drill-lab';
import { EDITION, hasFirstDraw } from './edition';
import { SET_FILE } from './lab-files';
import { builtInCauses } from './library';
import { CAUSES } from './mistakes';
import { withOwnCauses } from './read-cause';
import { chooseReleasedDrill } from './released/choose';
import { definitionsOf, FIRST_RELEASE } from './released/definitions';
import { drawn } from './site';
import { DIFFICULTIES, TOPIC_IDS } from './topics';

/**
 * A set gives each student another drill. It is an ordinary lab, the drill of whoever has no name, with a file that says how
 * to draw the others. They all have the set's id, so their results belong to it.
 */

const setSchema = z.strictObject({
  /** Only the causes of this edition are drawn, so later ones change nobody's drill. */
  edition: z.int().check(z.minimum(1), z.maximum(EDITION)),
  seed: z.int().check(z.minimum(0)),
  topic: z.optional(z.enum(TOPIC_IDS)),
  difficulty: z.optional(z.enum(DIFFICULTIES)),
  /** An instructor's own causes: the texts of their files by name. */
  causes: z.optional(z.record(z.string(), z.string())),
});

export type DrillSet = z.infer<typeof setSchema>;

/** Null if it is no set, or one of a later release. */
export const parseSet = (value: unknown): DrillSet | null => z.safeParse(setSchema, value).data ?? null;

/** The drill of a set of edition 1, with its causes as release 0.4.0 had them. */
const firstEditionDrill = ({ causes = {}, ...wish }: DrillSet): Drill =>
  chooseReleasedDrill(withOwnCauses(definitionsOf(FIRST_RELEASE).causes, causes), wish);

/** Throws DrillError or LabError. */
export function drillOfSet(set: DrillSet): Drill {
  const library = withOwnCauses(builtInCauses(set.edition), set.causes ?? {});
  const { seed, topic, difficulty } = set;
  return hasFirstDraw(set.edition)
    ? (drillOfCode(library, codeOf(firstEditionDrill(set))) as Drill)
    : chooseDrill(library, { seed, topic, difficulty });
}

/** Throws LabError. */
export function readSet(files: LabFiles): DrillSet {
  const set = parseSet(parsedOrNull(files[SET_FILE] ?? ''));
  if (!set) throw new LabError([problemIn(SET_FILE, CAUSES.set())]);
  return set;
}

export const setOfStudent = (set: DrillSet, studentSeed: number): DrillSet => ({
  ...set,
  seed: drawn(set.seed, `student ${studentSeed}`),
});

/** Throws DrillError or LabError. */
export const setLab = (set: DrillSet, id: string): LabFiles => ({
  ...drillLab(drillOfSet(set), id),
  [SET_FILE]: `${JSON.stringify(set, null, 2)}\n`,
});

/** A student's drill of the set in `files`. Throws LabError. */
export function drillOfStudent(files: LabFiles, studentSeed: number): LabFiles {
  const { id, isStudentEdition } = readLab(null, files);
  const own = drillLab(drillOfSet(setOfStudent(readSet(files), studentSeed)), id);
  return isStudentEdition ? studentEdition(own) : own;
}

function parsedOrNull(text: string): unknown {
  return recover(SyntaxError, null, () => JSON.parse(text));
}
