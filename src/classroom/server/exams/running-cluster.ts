import { linkedLab } from '../../../drills/linked-lab';
import { ClassError } from '../../live/protocol';
import { endOf, type Sitting } from '../../sittings/sitting';
import type { BuiltInLabs } from './course-exams';
import type { SittingStore } from './sitting-store';

/** During an exam, a student's cluster is in their sitting and not in their record. */

export const runningSitting = (sittings: SittingStore, student: string): Sitting | undefined =>
  sittings.all().findLast((each) => each.student === student && !endOf(each, sittings.now()));

/** The code that opens a copy of it. Rejects with ClassError. */
export async function clusterOf(sittings: SittingStore, sitting: Sitting, builtIn?: BuiltInLabs): Promise<string> {
  const { paper, seed, release, entries } = sittings.work(sitting);
  const lab = paper.files ?? (await (paper.code ? linkedLab(paper.code) : builtIn?.files(paper.id)));

  const { sittingLecture } = await import('../../../engine/sittings/lecture');
  const code = lab && (await sittingLecture({ id: sitting.id, seed, release, tools: paper.tools, entries }, lab));
  if (!code) throw new ClassError('missing');
  return code;
}
