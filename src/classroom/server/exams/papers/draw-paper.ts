import { isSecretExam } from '../../../../course/syllabus/secret-exam';
import { linkedLab } from '../../../../drills/linked-lab';
import { paperBegunIn } from '../../../../engine/revisions/drawn-labs';
import { RELEASE } from '../../../../kernel/release';
import { Catalogue } from '../../../../lab/catalogue';
import type { LabFiles } from '../../../../lab/format/files';
import { readLab } from '../../../../lab/format/read-lab';
import type { Paper } from '../../../sittings/protocol';
import type { BuiltInLabs } from '../course-exams';

/** One student's paper, before it is drawn. */
export interface PaperOrder {
  readonly paper: Paper;
  readonly seed: number;
  /** The release in which its sitting began, if it has. */
  readonly begunIn?: string;
}

export type DrawPaper = (order: PaperOrder) => Promise<LabFiles>;

const NO_LABS = new Catalogue({ labs: [], read: async () => ({}) });

/** Makes the sealed edition, which takes seconds. Throws LabError. */
export async function drawPaper(
  { paper, seed, begunIn }: PaperOrder,
  builtIn: BuiltInLabs = NO_LABS,
): Promise<LabFiles> {
  const files = paper.files ?? (await (paper.code ? linkedLab(paper.code) : builtIn.files(paper.id)));
  const { sealedEdition } = await import('../../../../engine/sittings/sealed-edition');
  return sealedEdition(files, seed, (id) => builtIn.lab(id), begunIn);
}

/** A review has this student's answers, but not the set from which the other papers are drawn. Throws LabError. */
export async function paperForReview({ paper, seed, begunIn = RELEASE }: PaperOrder): Promise<Paper> {
  const files = paper.code ? await linkedLab(paper.code) : paper.files;
  if (!files) return paper;

  const own = await paperBegunIn(begunIn, files, seed);
  if (!isSecretExam(files)) return { ...paper, files: own };

  const { withTitle } = await import('../../../sittings/new-exam');
  return { ...paper, files: withTitle(own, readLab(null, files).title) };
}

/** Unlike a review, it has the commands that solve a drawn paper. Throws LabError. */
export async function paperForInstructor(order: PaperOrder): Promise<Paper> {
  const paper = await paperForReview(order);
  const set = order.paper.code ? await linkedLab(order.paper.code) : order.paper.files;
  if (!set) return paper;

  const { instructorKeyOf } = await import('../../../../drills/tasks/exam-set');
  return { ...paper, files: { ...paper.files, ...instructorKeyOf(set, order.seed) } };
}
