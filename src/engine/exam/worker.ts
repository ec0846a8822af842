import { type Catalogue, LoadedLab } from '../../lab/catalogue';
import type { Lab, Trial } from '../../lab/format/model';
import { explained, worldToExamine } from '../../lab/grading/exam';
import { attemptTrial, type TriedTrial } from '../../lab/grading/trial';
import type { World } from '../../world/world';
import { isAtRest } from './at-rest';
import { loadCodeOf } from './load-code';
import type { ExamAnswer, ExamRequest, ExamSubject, ExamWorker } from './protocol';

/** The worker's side of an exam. */
export function examWorker(catalogue: Catalogue): ExamWorker {
  let opened: { readonly lab: Lab; readonly examined: World } | undefined;

  async function labOf({ lab: id, files, world }: ExamSubject): Promise<Lab> {
    await loadCodeOf([world]);
    if (catalogue.has(id)) return (await catalogue.load(id)).variantFor(world);
    const { readLab } = await import('../../lab/format/read-lab');
    return new LoadedLab(readLab(id, files), catalogue).variantFor(world);
  }

  async function answer(request: ExamRequest, onTried?: (tried: TriedTrial) => void): Promise<ExamAnswer> {
    if ('open' in request) {
      opened = { lab: await labOf(request.open), examined: request.open.world };
      return {};
    }
    if ('prepare' in request) {
      const { world } = request.prepare;
      const lab = await labOf(request.prepare);
      const examined = (await isAtRest(world)) && (await worldToExamine(lab, world));
      if (!examined) return {};
      opened = { lab, examined };
      return { examined };
    }
    if (!opened) throw new Error('a trial came before its world');

    const attempt = await attemptTrial(opened.lab.exam[request.trial] as Trial, opened.examined, {
      progress: (tried) => tried && onTried?.(tried),
    });
    return { outcome: { attempt, explained: await explained(attempt) } };
  }

  return (request, onTried) => answer(request, onTried).catch((error: Error) => ({ error: error.message }));
}
