import type { Debrief } from '../../../drills/debrief';
import type { Difference } from '../../../drills/differences';
import { useMessages, useTranslate } from '../../messages';
import { drillMessages } from './messages';
import { Output } from './Output';

const LINES_MAX = 12;

/** The student's work in the debrief: its effect beside that of the model repair, weakened safeguards and risky commands. */
export function RepairReport({ debrief: { changes, safeguards, risks } }: { debrief: Debrief }) {
  const t = useMessages(drillMessages);
  const translate = useTranslate();
  return (
    <>
      <section data-debrief="changes">
        <h3>{t.changes}</h3>
        <p className="debrief-note">{t.compared}</p>
        <div className="debrief-sides">
          {(['own', 'model'] as const).map((side) => (
            <div key={side} data-side={side}>
              <h4>{t[side]}</h4>
              {!changes[side] && <p>{t.notCompared}</p>}
              {changes[side]?.length === 0 && <p>{t.unchanged}</p>}
              {changes[side]?.map((difference) => (
                <Diff key={difference.place} difference={difference} />
              ))}
            </div>
          ))}
        </div>
      </section>
      <section data-debrief="safeguards">
        <h3>{t.safeguards}</h3>
        {safeguards.weakened.length === 0 && (
          <p>{safeguards.rules === 0 ? t.notReviewed : t.noneWeakened(safeguards.rules)}</p>
        )}
        {safeguards.weakened.map(({ key, text, reason }) => (
          <p key={key}>
            <b>{translate(text)}</b> {translate(reason)}
          </p>
        ))}
      </section>
      {risks.length > 0 && (
        <section data-debrief="risks">
          <h3>{t.risks}</h3>
          {risks.map(({ machine, command, why, isNeeded }) => (
            <div key={`${machine} ${command}`}>
              <Output command={`${machine}# ${command}`} lines={[]} />
              <p>
                {translate(why)} {isNeeded && <span className="debrief-tag">{t.needed}</span>}
              </p>
            </div>
          ))}
        </section>
      )}
    </>
  );
}

function Diff({ difference: { place, removed, added } }: { difference: Difference }) {
  const t = useMessages(drillMessages);
  const lines = [...new Set([...removed.map((line) => `- ${line}`), ...added.map((line) => `+ ${line}`)])];
  const more = lines.length > LINES_MAX ? [t.moreLines(lines.length - LINES_MAX)] : [];
  return <Output command={place} lines={[...lines.slice(0, LINES_MAX), ...more]} />;
}
