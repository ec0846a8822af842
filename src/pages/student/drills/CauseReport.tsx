import type { Debrief } from '../../../drills/debrief';
import { TOPICS } from '../../../drills/topics';
import { useMessages, useTranslate } from '../../messages';
import { drillMessages } from './messages';
import { Output } from './Output';

/** One cause in the debrief: what happened, the way from its symptom to the command that shows it, and its logs. */
export function CauseReport({ cause }: { cause: Debrief['causes'][number] }) {
  const t = useMessages(drillMessages);
  const translate = useTranslate();
  const { reasoning, log } = cause;
  return (
    <section data-cause={cause.id}>
      <h3>
        {translate(cause.title)} <span className="debrief-tag">{translate(TOPICS[cause.topic])}</span>{' '}
        {cause.isLatent && <span className="debrief-tag">{t.latent}</span>}
      </h3>
      <h4>{t.happened}</h4>
      <p>{translate(cause.explanation)}</p>
      <h4>{t.way}</h4>
      <ol className="debrief-way">
        {reasoning &&
          (['symptom', 'area'] as const).map((step) => (
            <li key={step}>
              <b>{t.steps[step]}.</b> {translate(reasoning[step])}
            </li>
          ))}
        <li>
          <b>{t.steps.command}.</b>
          {cause.way.map(({ machine, command, lines, isAbsence }) => (
            <div key={`${machine} ${command}`}>
              <Output command={`${machine}# ${command}`} lines={lines} />
              {lines.length === 0 && <p className="debrief-note">{t.hidden}</p>}
              {lines.length > 0 && isAbsence && <p className="debrief-note">{t.absence}</p>}
            </div>
          ))}
        </li>
      </ol>
      {log && <h4>{t.log}</h4>}
      {log && (log.length > 0 ? <Output lines={log} /> : <p>{t.noLog}</p>)}
    </section>
  );
}
