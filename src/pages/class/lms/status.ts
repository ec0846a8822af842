import { refusalText } from '../../../classroom/roster/refusal-messages';
import { fullPointsReason } from '../../../lab/grading/full-points';
import type { Language } from '../../../text/translated';
import { isSettled } from './lms';
import { lmsMessages } from './messages';
import type { Standing } from './reporter';

export interface Status {
  readonly text: string;
  readonly isError: boolean;
}

/** Tells the learner what the LMS has of their work. `final`: the learner hands in. */
export function statusOf({ best, receipt, refused, exam }: Standing, final: boolean, language: Language): Status {
  const words = lmsMessages[language];

  if (refused) return { text: `${words.refused} ${refusalText(refused, language)}`, isError: true };
  if (exam === 'running')
    return { text: receipt.isResumable ? words.examRunning : words.examTooLong, isError: !receipt.isResumable };

  const mayHandIn = best?.passed && !exam && !isSettled(best, final);
  const unpassed = exam ? words.notPassed : words.incomplete;
  const grade = `${best?.percent ?? 0}%, ${best?.passed && !mayHandIn ? words.complete : unpassed}`;
  const sentences = [
    receipt.isConfirmed ? words.reported(grade) : words.sent(grade),
    best && fullPointsReason({ points: best.percent, of: 100, passed: best.passed })?.[language],
    mayHandIn && words.mayHandIn,
    receipt.needsRelaunch && words.relaunch,
    !receipt.isReported && words.codeTooLong,
  ];

  return { text: sentences.filter(Boolean).join(' '), isError: !receipt.isReported };
}
