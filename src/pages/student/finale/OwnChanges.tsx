import { useEffect, useState } from 'react';
import { changeMessages } from '../../../explain/changes/messages';
import { type ChangeReport, withoutCautions } from '../../../explain/changes/report';
import type { CautionId } from '../../../lab/effects/cautions/messages';
import { useMessages } from '../../messages';
import { OtherChanges } from '../../shared/changes/OtherChanges';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';

interface Props {
  readonly isFinal?: boolean;
  /** Those that the page has shown already. */
  readonly givenCautions?: readonly CautionId[];
}

/** The other changes of the open lab's work. Show it only after the verdict, which it would otherwise delay. */
export function OwnChanges({ isFinal = false, givenCautions = [] }: Props) {
  const t = useMessages(changeMessages);
  const [report, setReport] = useState<ChangeReport | null>();
  const isPending = report === undefined;

  useEffect(() => {
    if (!isPending) return;

    let isWanted = true;
    const fail = (error: unknown) => {
      if (!isWanted) return;
      setReport(null);
      showError(error);
    };
    engine().ask('lab.changes', null).then(setReport, fail);

    return () => {
      isWanted = false;
      engine().ask('lab.cancelChanges', null).catch(showError);
    };
  }, [isPending]);

  return (
    <OtherChanges report={report && withoutCautions(report, givenCautions)}>
      {!isPending && !isFinal && (
        <button type="button" className="quiet-button" onClick={() => setReport(undefined)}>
          {t.again}
        </button>
      )}
    </OtherChanges>
  );
}
