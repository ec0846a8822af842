import { useEffect, useState } from 'react';
import { currentLab } from '../../../classroom/gradebook/kept-labs';
import { askOnce } from '../checkers';
import { storedCourse } from './course';
import { entriesIn } from './entry-store';
import { storedLab } from './tables';

interface LabPoints {
  readonly total: number;
  readonly passMark?: number;
}

/** A lab's points, which are read from the lab unless they are `known`. Undefined meanwhile, and null if it can't be read. */
export function useLabPoints(id: string, known?: number): LabPoints | null | undefined {
  const [points, setPoints] = useState<LabPoints | null>();
  const stored = storedLab(id)?.lab;
  useEffect(() => {
    if (known !== undefined && stored) return;

    currentLab(entriesIn(), storedCourse(), id)
      .then((lab) => askOnce('open', lab ?? id))
      .then(
        ({ lab }) => setPoints(lab ? { total: lab.points, passMark: lab.passMark } : null),
        () => setPoints(null),
      );
  }, [id, known, stored]);
  return known === undefined ? points : { total: known, passMark: (stored ?? points)?.passMark };
}
