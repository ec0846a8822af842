import { lazy, Suspense } from 'react';
import { useDrawing } from '../drawing';

const LabMarks = lazy(() => import('./LabMarks'));

/** The scheduler's reasons inside a machine. Only a lab that is about them loads their code. */
export function PlacementTags({ machine }: { machine: string }) {
  const { view } = useDrawing();
  const { placement } = view.mechanism;
  if (!placement || !view.lab) return null;

  return (
    <Suspense>
      <LabMarks placement={placement} machine={machine} />
    </Suspense>
  );
}
