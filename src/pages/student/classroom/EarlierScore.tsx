import { useEffect, useState } from 'react';
import type { Score } from '../../../lab/grading/score';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { askClass } from './ask';
import { gradeMessages } from './grade-messages';

/** A result's better score by the goals before a correction. That takes further replays, which the hand-in doesn't wait for. */
export function EarlierScore({ file }: { file: string }) {
  const t = useMessages(gradeMessages);
  const [score, setScore] = useState<Score | null>(null);

  useEffect(() => {
    askClass('earlierScore', file).then(setScore, showError);
  }, [file]);

  return score && <strong>{t.earlier(score)} </strong>;
}
