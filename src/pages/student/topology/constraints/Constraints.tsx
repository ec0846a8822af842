import { lazy, Suspense } from 'react';
import { useDrawing } from '../drawing';

const ConstraintTags = lazy(() => import('./ConstraintTags'));

/** Loads the drawing of constraints when a resource is first selected. */
export function Constraints({ machine }: { machine: string | null }) {
  const { selectedResource } = useDrawing();
  return <Suspense>{selectedResource !== null && <ConstraintTags machine={machine} />}</Suspense>;
}
