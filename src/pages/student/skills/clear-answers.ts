import { usePredictions } from '../../shared/state/predictions';
import { clearProgress } from '../course/progress';
import { clearAttempts } from '../drills/attempts';

export function clearAnswers(): void {
  clearProgress();
  clearAttempts();
  usePredictions.setState({ marks: [] });
}
