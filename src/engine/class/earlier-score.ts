import type { Score } from '../../lab/grading/score';
import type { Stage } from '../replay/stage';
import { checkResult } from './check';
import { readAs } from './code';
import { orRefused } from './refusal';
import { resultSchema } from './result';

/**
 * What a result earns by the goals that its work began with, if that is more than by their correction. It is kept apart from the
 * result's own score, because only the instructor knows whether a regrade has withdrawn those goals.
 */
export async function earlierScore(stage: Stage, file: string): Promise<Score | null> {
  const result = readAs(resultSchema, file);
  const { lab, revision } = result.run?.start ?? {};
  if (!lab || !revision || revision === result.revision) return null;

  const { labs } = stage;
  const first = labs.labs.find(({ origin }) => origin?.revision === revision);
  if (!first || !labs.files) return null;

  const files = await labs.files(lab);
  const history = { revisions: [{ name: first.id, files: await labs.files(first.id), corrects: [] }] };
  const checked = await orRefused(() => checkResult(result, files, stage, { history }));

  return 'refused' in checked || checked.gradedBy?.kind !== 'earlier' ? null : checked.score;
}
