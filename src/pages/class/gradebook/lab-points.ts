import { useEffect, useState } from 'react';
import { currentLab } from '../../../classroom/gradebook/kept-labs';
import { askOnce } from '../checkers';
import { storedCourse } from './course';
import { entriesIn } from './entry-store';

/** A lab's points, which are read from the lab unless they are `known`. Undefined meanwhile, and null if it can't be read. */
export function useLabPoints(id: string, known?: number): number | null | undefined {
  const [points, setPoints] = useState<number | null>();
  useEffect(() => {
    if (known !== undefined) return;

    currentLab(entriesIn(), storedCourse(), id)
      .then((lab) => askOnce('open', lab ?? id))
      .then(
        ({ lab }) => setPoints(lab?.points ?? null),
        () => setPoints(null),
      );
  }, [id, known]);
  return known ?? points;
}
