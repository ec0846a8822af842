import { useEffect, useState } from 'react';
import type { Debrief } from '../../../lab/drills/debrief';
import { TOPICS } from '../../../lab/drills/topics';
import { useMessages, useTranslate } from '../../messages';
import { CommandLine } from '../../shared/markdown/CommandLine';
import { showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { askDrill } from './ask';
import { type Attempt, useAttempts } from './attempts';
import { drillMessages } from './messages';
import { NextDrill } from './NextDrill';
import './drills.css';

/** After a drill: its causes, the evidence in this run, and the student's risky commands. */
export default function DebriefPanel() {
  const t = useMessages(drillMessages);
  const lab = useSession(({ view }) => view.lab?.id);
  const attempt = useAttempts(({ attempts }) => attempts.find((each) => each.lab === lab));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard
    <section className="debrief" aria-label={t.debrief} tabIndex={0}>
      {attempt && attempt.outcome !== 'open' ? (
        <Report key={lab} attempt={attempt} />
      ) : (
        <p className="empty">{t.noDebrief}</p>
      )}
    </section>
  );
}

function Report({ attempt: { outcome, isHinted, difficulty } }: { attempt: Attempt }) {
  const t = useMessages(drillMessages);
  const translate = useTranslate();
  const [debrief, setDebrief] = useState<Debrief | null>(null);
  const isSolved = outcome === 'solved';
  useEffect(() => {
    askDrill('debrief', isSolved).then(setDebrief, showError);
  }, [isSolved]);
  if (!debrief)
    return (
      <p className="empty" role="status">
        {t.preparing}
      </p>
    );
  return (
    <>
      <h2>{t.outcome[!isSolved ? 'gave-up' : isHinted ? 'hinted' : 'solved']}</h2>
      <p className="debrief-note">
        {t.level[difficulty]} · {t.typed(debrief.typed)}
      </p>
      {debrief.causes.map((cause) => (
        <CauseReport key={cause.id} cause={cause} />
      ))}
      <section data-debrief="risks">
        <h3>{t.risks}</h3>
        {debrief.risks.length === 0 && <p>{t.noRisks}</p>}
        {debrief.risks.map(({ machine, command, why, isNeeded }) => (
          <div key={`${machine} ${command}`}>
            <Output command={`${machine}# ${command}`} lines={[]} />
            <p>
              {translate(why)} {isNeeded && <span className="debrief-tag">{t.needed}</span>}
            </p>
          </div>
        ))}
      </section>
      <section>
        <h3>{t.next}</h3>
        <NextDrill />
      </section>
    </>
  );
}

function CauseReport({ cause }: { cause: Debrief['causes'][number] }) {
  const t = useMessages(drillMessages);
  const translate = useTranslate();
  return (
    <section data-cause={cause.id}>
      <h3>
        {translate(cause.title)} <span className="debrief-tag">{translate(TOPICS[cause.topic])}</span>{' '}
        {cause.isLatent && <span className="debrief-tag">{t.latent}</span>}
      </h3>
      <h4>{t.happened}</h4>
      <p>{translate(cause.explanation)}</p>
      <h4>{t.log}</h4>
      {cause.isLatent ? <p>{t.noLog}</p> : <Output lines={cause.log} />}
      <h4>{t.way}</h4>
      {cause.way.map(({ machine, command, lines }) => (
        <div key={`${machine} ${command}`}>
          <Output command={`${machine}# ${command}`} lines={lines} />
          {lines.length === 0 && <p className="debrief-note">{t.hidden}</p>}
        </div>
      ))}
      <h4>{t.cure}</h4>
      {cause.cure.map(({ machine, command }) => (
        <CommandLine key={`${machine} ${command}`} machine={machine} text={command} />
      ))}
    </section>
  );
}

function Output({ command, lines }: { command?: string; lines: readonly string[] }) {
  return (
    <pre className="debrief-output">
      {command !== undefined && <b>{command}</b>}
      {lines.map((line) => (
        <samp key={line}>{line}</samp>
      ))}
    </pre>
  );
}
