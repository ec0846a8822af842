import { entryOf } from '../../kernel/records';
import type { LabMode } from '../../lab/grading/display';
import { isResultSubject } from '../../lab/grading/hint';
import type { EngineContext } from '../context';
import type { Hint } from '../ports';
import { isUntouched } from '../replay/input-log';

/** An attempt lasts from a lab's start to its reset. It counts as a challenge until the student sees a command of the solution. */

export const attemptOf = ({ lab, persistence }: EngineContext): LabMode | undefined =>
  entryOf(persistence.progress.marks, lab ?? '')?.attempt;

export const modeOf = (engine: EngineContext): LabMode => attemptOf(engine) ?? 'guided';

/** The lab's text in one mode. Showing it decides how the attempt counts. */
export async function showText(engine: EngineContext, wanted: string | undefined, mode: LabMode): Promise<string> {
  await engine.persistence.restore(engine.lab);
  const { lab, labSession, persistence, timeline } = engine;
  // While another lab loads, the page still asks for the text of the previous one.
  if (lab === wanted && lab === labSession.lab?.id) {
    labSession.mode = mode;
    if (mode === 'guided') endChallenge(engine);
    // Redo would bring guided work into the challenge.
    else if (attemptOf(engine) === undefined && isUntouched(timeline.log.branch) && !persistence.checkpoints.next)
      persistence.progress.setAttempt(lab, 'challenge');
  }
  return labSession.text(engine.language, engine.world, mode);
}

export async function showHint(
  engine: EngineContext,
  goal: string | null,
  step: number,
  isForTerminal = false,
): Promise<Hint | null> {
  const lab = engine.labSession.lab?.variantFor?.(engine.world);
  if (isResultSubject(goal) && !engine.policy.offersCauses) return null;

  const isSearched = lab !== undefined && (lab.findsCauses || isResultSubject(goal));
  if (isSearched) {
    const { Explainer } = await import('../explain/explainer');
    engine.explainer ??= new Explainer(engine);
  }
  const hint = await (isSearched && engine.explainer
    ? engine.explainer.hint(lab, goal, step, isForTerminal)
    : engine.labSession.hint(engine.world, goal, step));
  if (hint?.type || hint?.cards?.some(({ repair }) => repair?.commands.length)) endChallenge(engine);
  return hint;
}

/** Begins an attempt in the mode whose text is on display. */
export function beginAttempt({ lab, labSession, persistence }: EngineContext): void {
  labSession.forgetHints();
  if (lab !== null) persistence.progress.setAttempt(lab, labSession.mode === 'challenge' ? 'challenge' : undefined);
}

/** Makes a challenge count as guided: the student has seen a command, or gone on with other work than this attempt's. */
export function endChallenge(engine: EngineContext): void {
  if (engine.lab !== null && attemptOf(engine) === 'challenge')
    engine.persistence.progress.setAttempt(engine.lab, 'guided');
}
