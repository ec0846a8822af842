import { lazy, Suspense, useState } from 'react';
import { createPortal } from 'react-dom';
import { useMessages } from '../../messages';
import type { GradeTarget } from './ChangeGradeDialog';
import { changeMessages } from './change-messages';

const ChangeGradeDialog = lazy(() => import('./ChangeGradeDialog'));

/** Lets the instructor change one student's grade in one lab, or accept a claim. */
export function ChangeGradeButton(target: GradeTarget) {
  const words = useMessages(changeMessages);
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="button" onClick={() => setOpen(true)}>
        {target.claim ? words.accept(target.claim) : words.change}…
      </button>
      {/* The button may be in a table, whose styles must not reach the dialog. */}
      <Suspense>
        {isOpen && createPortal(<ChangeGradeDialog {...target} close={() => setOpen(false)} />, document.body)}
      </Suspense>
    </>
  );
}
