import { useEffect, useState } from 'react';
import type { Risk } from '../../../drills/risks';
import { changeMessages } from '../../../explain/changes/messages';
import { type ChangeReport, withoutCautions } from '../../../explain/changes/report';
import { inBoth, joined } from '../../../text/translated';
import { useMessages } from '../../messages';
import { OtherChanges } from '../../shared/changes/OtherChanges';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { Fold } from './Fold';
import { resultMessages } from './messages';

interface Props {
  readonly isFinal?: boolean;
  /** Otherwise they are looked for when they are unfolded. */
  readonly startsAtOnce?: boolean;
  /** A drill's own cautions, which replace the general ones that they cover. */
  readonly risks?: readonly Risk[];
}

const NEEDED = inBoth((language) => resultMessages[language].needed);

/** The other changes of the open lab's work. Show it only after the verdict, which it would otherwise delay. */
export function OwnChanges({ isFinal = false, startsAtOnce = false, risks = [] }: Props) {
  const t = useMessages(changeMessages);
  const [report, setReport] = useState<ChangeReport | null>();
  const { changes: title } = useMessages(resultMessages);
  const [isStarted, setStarted] = useState(startsAtOnce);
  const isPending = isStarted && report === undefined;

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

  const covered = risks.flatMap(({ covers }) => covers);
  const shown = report && withoutCautions(report, covered);
  const cautions = risks.map(({ machine, command, why, isNeeded }) => ({
    command: `${machine}# ${command}`,
    text: isNeeded ? joined(why, NEEDED) : why,
  }));
  const count = [cautions, shown?.changes, shown?.cautions, shown?.solutionCautions].flatMap(
    (list) => list ?? [],
  ).length;

  return (
    <Fold title={count > 0 ? `${title} (${count})` : title} onOpen={() => setStarted(true)}>
      {isStarted && (
        <OtherChanges report={shown} cautions={cautions}>
          {!isPending && !isFinal && (
            <button type="button" className="quiet-button" onClick={() => setReport(undefined)}>
              {t.again}
            </button>
          )}
        </OtherChanges>
      )}
    </Fold>
  );
}
