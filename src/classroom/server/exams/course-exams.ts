import { drillActivity } from '../../../course/syllabus/drill-activity';
import { ownLabsOf, syllabusFiles } from '../../../course/syllabus/files';
import { SYLLABUS_FILE } from '../../../course/syllabus/model';
import { parseSyllabus } from '../../../course/syllabus/read';
import { isSecretExam } from '../../../course/syllabus/secret-exam';
import { withheldLab } from '../../../course/syllabus/withheld-lab';
import { ANSWER_KEY, SET_FILE, TASK_KEY } from '../../../drills/lab-files';
import { recover } from '../../../kernel/expected-errors';
import type { Catalogue } from '../../../lab/catalogue';
import type { LabFiles } from '../../../lab/format/files';
import { LabError } from '../../../lab/format/problem';
import { Source } from '../../../lab/format/reading/source';
import { labRevision } from '../../../lab/format/revision';
import type { LabFile } from '../../../lab/format/schema';
import { asTranslated, type Translated } from '../../../text/translated';
import { BUILT_IN, DRILL_SET } from '../../gradebook/kept-labs';
import type { Paper } from '../../sittings/protocol';

export type BuiltInLabs = Pick<Catalogue, 'has' | 'files' | 'lab'>;

/** An activity that is an exam, or becomes one with a time limit from the instructor. */
export interface CourseExam {
  readonly title: Translated;
  readonly paper: Paper;
  readonly ownMinutes?: number;
  /** The course's folder of an instructor's own lab. */
  readonly secretFolder?: string;
}

/** The drill sets and timed labs of the students' course. One that can't be read has none, since no page could open it. */
export async function examsIn(handout: string, builtIn?: BuiltInLabs): Promise<CourseExam[]> {
  const files: LabFiles = recover(SyntaxError, null, () => JSON.parse(handout)) ?? {};
  const course = recover(LabError, null, () => parseSyllabus(files).file);
  if (!course) return [];

  const ownLabs = ownLabsOf(files);
  const exams: CourseExam[] = [];
  for (const entry of course.days.flatMap(({ activities }) => activities)) {
    const set = 'drills' in entry ? drillActivity(entry) : undefined;
    if (set?.kind === 'drills')
      exams.push({ title: set.title, paper: { id: set.id, revision: DRILL_SET, code: set.code } });
    if (!('lab' in entry)) continue;

    try {
      const own = ownLabs.get(entry.lab);
      const exam = own
        ? examOfLab(own, entry.lab)
        : builtIn?.has(entry.lab) && examOfLab(await builtIn.files(entry.lab));
      if (exam) exams.push(exam);
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
    }
  }
  return exams.map((exam) => ({ ...exam, paper: { ...exam.paper, tools: course.tools } }));
}

function examOfLab(files: LabFiles, folder?: string): CourseExam | undefined {
  const lab = new Source(files['lab.yaml'] ?? '').value as LabFile | null;
  const isSet = SET_FILE in files;
  if (!lab || (lab.minutes === undefined && !isSet)) return undefined;

  const { id } = lab;
  return {
    paper: folder ? { id, revision: labRevision(files), files } : { id, revision: BUILT_IN },
    title: asTranslated(lab.title),
    ownMinutes: lab.gradeAfterRestart ? lab.minutes : undefined,
    secretFolder: folder,
  };
}

/** Built-in labs are published, and a drawn paper without a secret shows its seed in its id or its values. */
export function isPublicPaper({ files }: Paper): boolean {
  return !files || ((TASK_KEY in files || ANSWER_KEY in files) && !isSecretExam(files));
}

/** Of these exams, the course keeps only what its list of activities shows. */
export function withoutPapers(handout: string, exams: readonly CourseExam[]): string {
  if (!exams.some(({ secretFolder }) => secretFolder)) return handout;

  const files: LabFiles = JSON.parse(handout);
  const labs = new Map(ownLabsOf(files));
  for (const { secretFolder, paper, title, ownMinutes } of exams) {
    if (secretFolder) labs.set(secretFolder, withheldLab({ id: paper.id, title, duration: ownMinutes }));
  }
  return JSON.stringify(syllabusFiles(files[SYLLABUS_FILE] ?? '', labs));
}
