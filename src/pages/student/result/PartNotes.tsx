import type { LabView } from '../../../engine/view';
import { useMessages, useTranslate } from '../../messages';
import { useIsPassedPart } from '../stepped/use-part';
import { resultMessages } from './messages';
import { countedVerdicts, type Outcome } from './outcome';

/** What the verdict of a step's exercise leaves unsaid: an earlier pass that stands, and a guard that costs all points. */
export function PartNotes({ lab, outcome: { verdict, isRefused } }: { lab: LabView; outcome: Outcome }) {
  const t = useMessages(resultMessages);
  const translate = useTranslate();
  const hasPassed = useIsPassedPart();

  const unmet = countedVerdicts(lab, isRefused).flatMap((each) => (each.verdict === 'unmet' ? each.goal : []));
  const guard = lab.goals.find(({ id, penalty, hidden }) => penalty === 100 && !hidden && unmet.includes(id));

  return (
    <>
      {hasPassed && (verdict === 'failed' || verdict === 'outdated') && <p>{t.passStands}</p>}
      {guard && <p>{t.earnsNothing(translate(guard.text))}</p>}
    </>
  );
}
