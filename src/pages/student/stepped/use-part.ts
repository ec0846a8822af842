import { partNamed } from '../../../engine/steps/whereabouts';
import { entryOf } from '../../../kernel/records';
import type { Part } from '../../../lab/steps/outline';
import { useSession } from '../../shared/state/session';

/** The open lab, if it is the slides or the exercise of a step. */
export const usePart = (): Part | undefined => useSession(({ view }) => partNamed(view.labs, view.labId));

/** Slides have no test, points or result. */
export const useIsSlides = (): boolean => usePart()?.kind === 'slides';

/** Whether the open lab is a part that was passed at some point, whatever its machines are like now. */
export const useIsPassedPart = (): boolean =>
  useSession(({ view }) => {
    const part = partNamed(view.labs, view.labId);
    return part !== undefined && entryOf(view.marks, part.id)?.done === true;
  });
