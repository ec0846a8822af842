import type { LabSummary } from '../ports';

/** Slides earn nothing, so they have no result. */
export const isSlides = (labs: readonly LabSummary[], lab: string | null): boolean =>
  labs.some(({ id, part }) => id === lab && part?.kind === 'slides');
