import { useState } from 'react';
import type { Syllabus } from '../../../course/syllabus/model';
import { useMessages } from '../../messages';
import { showFailure } from '../state';
import { composerMessages } from './messages';

export function PrintDay({ syllabus, day }: { syllabus: Syllabus; day: number }) {
  const t = useMessages(composerMessages);
  const [isBusy, setBusy] = useState(false);
  const show = async (withKey: boolean) => {
    setBusy(true);
    await import('../print/Handout').then(({ showHandout }) => showHandout(syllabus, day, withKey)).catch(showFailure);
    setBusy(false);
  };
  return (
    <>
      {isBusy && <span className="spinner" />}
      <button type="button" className="quiet-button" disabled={isBusy} onClick={() => void show(false)}>
        {t.print}
      </button>
      <button type="button" className="quiet-button" disabled={isBusy} onClick={() => void show(true)}>
        {t.printKey}
      </button>
    </>
  );
}
