import type { Debrief } from '../../../../drills/debrief';
import { inBoth } from '../../../../text/translated';
import { useMessages, useTranslate } from '../../../messages';
import { CauseCard } from '../../../shared/cause/CauseCard';
import { Fold } from '../Fold';
import { answerMessages } from './messages';
import { Output } from './Output';

/** A planted cause, with the way from its symptom to the command that shows it, and its logs. */
export function CauseReport({ cause }: { cause: Debrief['causes'][number] }) {
  const t = useMessages(answerMessages);
  const translate = useTranslate();
  const { title, explanation, reasoning, log, isLatent } = cause;
  const seen = inBoth((language) => answerMessages[language][isLatent ? 'latent' : 'planted']);

  return (
    <div data-cause={cause.id}>
      <CauseCard card={{ kind: 'given', title, seen, lines: [], rule: explanation }}>
        <Fold title={t.way}>
          <ol className="debrief-way">
            {reasoning &&
              (['symptom', 'area'] as const).map((step) => (
                <li key={step}>
                  {t.steps[step]}: {translate(reasoning[step])}
                </li>
              ))}
            <li>
              {t.steps.command}:
              {cause.way.map(({ machine, command, lines, isAbsence }) => (
                <div key={`${machine} ${command}`}>
                  <Output command={`${machine}# ${command}`} lines={lines} />
                  {lines.length === 0 && <p className="goal-reason">{t.hidden}</p>}
                  {lines.length > 0 && isAbsence && <p className="goal-reason">{t.absence}</p>}
                </div>
              ))}
            </li>
          </ol>
          {log && <h3>{t.log}</h3>}
          {log && (log.length > 0 ? <Output lines={log} /> : <p>{t.noLog}</p>)}
        </Fold>
      </CauseCard>
    </div>
  );
}
