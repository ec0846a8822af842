import { Fragment, lazy, Suspense, useState } from 'react';
import { createPortal } from 'react-dom';
import type { AcceptableGrade } from '../../../classroom/roster/claims';
import { useMessages } from '../../messages';
import { classMessages } from '../messages';
import type { GradeTarget } from './ChangeGradeDialog';
import { changeMessages } from './change-messages';

const ChangeGradeDialog = lazy(() => import('./ChangeGradeDialog'));

/** Lets the instructor change one student's grade in one lab, or accept a claim. */
function ChangeGradeButton({ accepts, ...target }: Omit<GradeTarget, 'claim'> & { accepts?: AcceptableGrade }) {
  const words = useMessages(changeMessages);
  const { standings } = useMessages(classMessages);
  const labelOf = ({ kind, score }: AcceptableGrade) =>
    `${words.accept[kind](score)} (${score.passed ? standings.passed : standings.open})`;
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="button" onClick={() => setOpen(true)}>
        {accepts ? labelOf(accepts) : words.change}…
      </button>
      {/* The button may be in a table, whose styles must not reach the dialog. */}
      <Suspense>
        {isOpen &&
          createPortal(<ChangeGradeDialog {...target} claim={accepts} close={() => setOpen(false)} />, document.body)}
      </Suspense>
    </>
  );
}

/** *Change grade*, and a button for each grade that can be accepted. */
export function GradeButtons({
  grades,
  ...target
}: Omit<GradeTarget, 'claim'> & { grades: readonly AcceptableGrade[] }) {
  return (
    <>
      {grades.map((grade) => (
        <Fragment key={grade.kind}>
          <ChangeGradeButton {...target} accepts={grade} />{' '}
        </Fragment>
      ))}
      <ChangeGradeButton {...target} />
    </>
  );
}
