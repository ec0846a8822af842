import { usePredictions } from '../../shared/state/predictions';
import { useSession } from '../../shared/state/session';
import { useProgress } from '../course/progress';
import { useAttempts } from '../drills/attempts';
import { useSyllabus } from '../syllabus/state';
import type { LearnerRecord } from './record';

export const useRecord = (): LearnerRecord => ({
  progress: useProgress(),
  marks: useSession(({ view }) => view.marks),
  attempts: useAttempts(({ attempts }) => attempts),
  predictions: usePredictions(({ marks }) => marks),
  syllabus: useSyllabus(({ syllabus }) => syllabus),
});
