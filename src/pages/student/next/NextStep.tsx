import { lazy, Suspense } from 'react';
import type { NextStepProps } from './StepCard';

const StepCard = lazy(() => import('./StepCard'));

/** What the learner does next, and why. The course and its plan load only when this is shown. */
export const NextStep = (props: NextStepProps) => (
  <Suspense>
    <StepCard {...props} />
  </Suspense>
);
