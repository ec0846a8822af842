import { awaitsApproval, type Examinee } from '../../../classroom/sittings/examinees';
import type { DrawingProgress, ExamOverview } from '../../../classroom/sittings/overview';
import { useMessages } from '../../messages';
import { PrintInvitations } from '../live/PrintInvitations';
import { ApproveButton } from './ApproveButton';
import { examMessages } from './messages';

/** What those who have yet to begin still need: a paper, and an invitation or approval. */
export function Readiness({ exam, examinees }: { exam: ExamOverview; examinees: readonly Examinee[] }) {
  const words = useMessages(examMessages);
  if (!exam.papers?.of) return null;

  const unapproved = examinees.filter((examinee) => awaitsApproval(exam, examinee));
  const admitted = examinees.filter(({ hasJoined }) => hasJoined).length - unapproved.length;

  return (
    <div className="exam-readiness">
      <Papers {...exam.papers} />
      <div className="class-card">
        <p>{words.admitted(admitted, examinees.length)}</p>
        {admitted < examinees.length && <PrintInvitations />}
        {unapproved.length > 1 && <ApproveButton lab={exam.lab} examinees={unapproved} />}
      </div>
    </div>
  );
}

function Papers({ ready, of, failure }: DrawingProgress) {
  const words = useMessages(examMessages).papers;
  if (failure !== undefined)
    return (
      <p role="alert" className="class-card is-bad">
        {words.failed(failure)}
      </p>
    );

  return (
    <div className="class-card">
      <p>{ready < of ? words.drawing(ready, of) : words.ready}</p>
      {ready < of && <progress value={ready} max={of} aria-label={words.drawing(ready, of)} />}
    </div>
  );
}
