import { partNamed } from '../../../engine/steps/whereabouts';
import type { Part } from '../../../lab/steps/outline';
import { useSession } from '../../shared/state/session';

/** The open lab, if it is the slides or the exercise of a step. */
export const usePart = (): Part | undefined => useSession(({ view }) => partNamed(view.labs, view.labId));

/** Slides have no test, points or result. */
export const useIsSlides = (): boolean => usePart()?.kind === 'slides';
