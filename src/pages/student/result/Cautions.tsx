import { useEffect, useState } from 'react';
import type { Risk } from '../../../drills/risks';
import { changeMessages } from '../../../explain/changes/messages';
import type { CautionReport } from '../../../explain/changes/report';
import { inBoth, joined } from '../../../text/translated';
import { useMessages } from '../../messages';
import styles from '../../shared/changes/other-changes.module.css';
import { Remarks } from '../../shared/changes/Remarks';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { Fold } from './Fold';
import { resultMessages } from './messages';

interface Props {
  readonly isFinal?: boolean;
  /** Otherwise they are looked for when they are unfolded. */
  readonly startsAtOnce?: boolean;
  /** A drill's risky commands whose effects no caution tells. */
  readonly risks?: readonly Risk[];
}

const NEEDED = inBoth((language) => resultMessages[language].needed);

/** The cautions for the open lab's work. Show it only after the verdict, which it would otherwise delay. */
export function Cautions({ isFinal = false, startsAtOnce = false, risks = [] }: Props) {
  const t = useMessages(resultMessages).cautions;
  const { cautions: title, solutionCautions: solutionTitle } = useMessages(changeMessages);
  const [report, setReport] = useState<CautionReport | null>();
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

  const ofDrill = risks.map(({ machine, command, why, isNeeded }) => ({
    command: `${machine}# ${command}`,
    text: why,
    isNeeded,
  }));

  const own = [...ofDrill, ...(report?.cautions ?? [])].map(({ command, text, isNeeded }) => ({
    command,
    text: isNeeded ? joined(text, NEEDED) : text,
  }));
  const ofSolution = report?.solutionCautions ?? [];
  const count = own.length + ofSolution.length;

  return (
    <Fold title={count > 0 ? `${title} (${count})` : title} onOpen={() => setStarted(true)}>
      <section className={styles.changes} aria-label={title} aria-live="off" aria-busy={isPending}>
        <Remarks remarks={own} />
        <Remarks remarks={ofSolution} title={solutionTitle} />
        <p className={styles.note}>
          {isPending && (
            <>
              <span className="spinner" /> {t.working}
            </>
          )}
          {report === null && t.failed}
          {report && count === 0 && t.none}{' '}
          {report !== undefined && !isFinal && (
            <button type="button" className="quiet-button" onClick={() => setReport(undefined)}>
              {t.again}
            </button>
          )}
        </p>
      </section>
    </Fold>
  );
}
