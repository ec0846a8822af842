import type { Debrief } from '../../../../drills/debrief';
import type { Difference } from '../../../../drills/differences';
import { useMessages } from '../../../messages';
import { Fold } from '../Fold';
import { answerMessages } from './messages';
import { Output } from './Output';

const LINES_MAX = 12;

/** The effect of the student's work beside that of the model repair. */
export function RepairReport({ debrief: { changes, safeguards, typed } }: { debrief: Debrief }) {
  const t = useMessages(answerMessages);
  return (
    <Fold title={t.changes}>
      <p className="goal-reason">
        {t.typed(typed)} {t.compared}
      </p>
      <div className="debrief-sides">
        {(['own', 'model'] as const).map((side) => (
          <div key={side} data-side={side}>
            <h3>{t[side]}</h3>
            {!changes[side] && <p>{t.notCompared}</p>}
            {changes[side]?.length === 0 && <p>{t.unchanged}</p>}
            {changes[side]?.map((difference) => (
              <Diff key={difference.place} difference={difference} />
            ))}
          </div>
        ))}
      </div>
      {safeguards.weakened.length === 0 && (
        <p data-debrief="safeguards">{safeguards.rules === 0 ? t.notReviewed : t.noneWeakened(safeguards.rules)}</p>
      )}
    </Fold>
  );
}

function Diff({ difference: { place, removed, added } }: { difference: Difference }) {
  const t = useMessages(answerMessages);
  const lines = [...new Set([...removed.map((line) => `- ${line}`), ...added.map((line) => `+ ${line}`)])];
  const more = lines.length > LINES_MAX ? [t.moreLines(lines.length - LINES_MAX)] : [];
  return <Output command={place} lines={[...lines.slice(0, LINES_MAX), ...more]} />;
}
