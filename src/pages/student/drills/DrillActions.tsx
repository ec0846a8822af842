import { useEffect, useState } from 'react';
import type { LabView } from '../../../engine/view';
import { RELEASE } from '../../../kernel/release';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { Dialog } from '../../shared/ui/Dialog';
import { askDrill } from './ask';
import { beginAttempt, updateAttempt, useAttempts } from './attempts';
import { drillMessages } from './messages';
import { prepareNewDrill } from './open-drill';
import { ShareButton } from './ShareButton';
import { suggestionAfter } from './suggestion';
import './drills.css';

/** The next drill is built only for a student who stays with this one. */
const PREPARE_AFTER_MS = 20_000;

/** In the lab panel's header: records how a drill goes, and lets the student give up or share it. */
export default function DrillActions({ lab }: { lab: LabView }) {
  const t = useMessages(drillMessages);
  const { id } = lab;
  const outcome = useAttempts(({ attempts }) => attempts.find((attempt) => attempt.lab === id)?.outcome);
  const [code, setCode] = useState<string | null>(null);
  const [isGivingUp, setGivingUp] = useState(false);
  const [isHinted, isPassed] = [lab.hints.length > 0, lab.exam?.passed === true];

  useEffect(() => {
    askDrill('summary').then((summary) => {
      if (!summary) return;
      setCode(summary.code);
      beginAttempt({ lab: id, difficulty: summary.difficulty, causes: summary.causes, release: RELEASE });
    }, showError);
  }, [id]);
  useEffect(() => {
    if (outcome === 'open' && (isHinted || isPassed))
      updateAttempt(id, { ...(isHinted && { isHinted }), ...(isPassed && { outcome: 'solved' }) });
  }, [id, outcome, isHinted, isPassed]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a hint changes what will be suggested
  useEffect(() => {
    if (outcome !== 'open') return;
    const prepare = () => prepareNewDrill(suggestionAfter(useAttempts.getState().attempts, id)).catch(showError);
    const timer = setTimeout(prepare, PREPARE_AFTER_MS);
    return () => clearTimeout(timer);
  }, [id, outcome, isHinted]);

  const giveUp = () => {
    setGivingUp(false);
    updateAttempt(id, { outcome: 'gave-up' });
  };
  return (
    <>
      {outcome === 'open' && !lab.without?.hints && (
        <button type="button" className="quiet-button" onClick={() => setGivingUp(true)}>
          {t.giveUp}
        </button>
      )}
      {code !== null && <ShareButton code={code} title={t.linkAbout} />}
      {isGivingUp && (
        <Dialog title={t.giveUpNow} close={() => setGivingUp(false)}>
          <p>{t.giveUpText}</p>
          <div className="dialog-buttons">
            <button type="button" className="button" data-autofocus onClick={() => setGivingUp(false)}>
              {t.keepTrying}
            </button>
            <button type="button" className="button primary" onClick={giveUp}>
              {t.giveUpNow}
            </button>
          </div>
        </Dialog>
      )}
    </>
  );
}
