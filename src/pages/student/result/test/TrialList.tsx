import type { ExamFault } from '../../../../engine/ports';
import { evidenceMessages } from '../../../../lab/grading/evidence-messages';
import { failureReport } from '../../../../lab/grading/failure-report';
import type { Translated } from '../../../../text/translated';
import { useMessages, useTranslate } from '../../../messages';
import { act } from '../../../shared/state/actions';
import { useSettings } from '../../../shared/state/settings';
import { InlineCode } from '../../../shared/ui/InlineCode';
import { Fold } from '../Fold';
import { resultMessages } from '../messages';
import { isReplayable } from './replayable';
import './trial-list.css';

function Facts({ label, texts }: { label: string; texts: readonly Translated[] }) {
  const translate = useTranslate();
  if (texts.length === 0) return null;
  return (
    <>
      <dt>{label}</dt>
      {texts.map((text, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes, and a wait may occur twice
        <dd key={at}>{translate(text)}</dd>
      ))}
    </>
  );
}

function FailedTrial({ trial }: { trial: ExamFault }) {
  const { id, evidence } = trial;
  const t = useMessages(resultMessages);
  const words = useMessages(evidenceMessages);
  const language = useSettings((settings) => settings.language);
  const { headline, rest, test } = failureReport(trial, language);
  const isInspection = !isReplayable(trial);

  /** Leaves out a single fact that the lines above state already. It may begin with its service's name. */
  const unsaid = (facts: readonly Translated[]) => {
    const only = facts.length === 1 ? facts[0]?.[language].replace(/^\S+: /, '') : undefined;
    return only && `${headline} ${rest}`.includes(only) ? [] : facts;
  };

  return (
    <li className="trial trial-failed">
      <p className="trial-title">
        <InlineCode text={headline} />
      </p>
      <p className="goal-reason">{test}</p>
      <Fold title={t.evidence}>
        {rest !== '' && (
          <p>
            <InlineCode text={rest} />
          </p>
        )}
        {evidence && !isInspection && (
          <dl>
            <Facts label={words.done} texts={unsaid(evidence.done)} />
            <Facts label={words.client} texts={unsaid(evidence.client)} />
          </dl>
        )}
        {evidence?.status === null && <p className="goal-reason">{words.noStatus}</p>}
        {evidence?.status && (
          <details>
            <summary>
              <code>{evidence.status.machine}# pcs status</code>
            </summary>
            {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
            <pre tabIndex={0}>{evidence.status.text}</pre>
          </details>
        )}
      </Fold>
      {!isInspection && (
        <button type="button" className="quiet-button" onClick={() => act.watchTrial(id)}>
          {t.watch}
        </button>
      )}
    </li>
  );
}

function PassedTrial({ trial: { id, title, detail, watchedMs, tried = [] } }: { trial: ExamFault }) {
  const words = useMessages(evidenceMessages);
  const t = useMessages(resultMessages);
  const translate = useTranslate();
  return (
    <li className="trial trial-passed">
      <p className="trial-title">{translate(title)}</p>
      <p className="goal-reason">{translate(detail)}</p>
      {tried.length > 1 && (
        <details>
          <summary>{words.done}</summary>
          <ol className="goal-reason">
            {[...new Set(tried.map((each) => translate(each)))].map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ol>
        </details>
      )}
      {watchedMs > 0 && (
        <button type="button" className="quiet-button" onClick={() => act.watchTrial(id)}>
          {t.watch}
        </button>
      )}
    </li>
  );
}

export function FailedTrials({ trials }: { trials: readonly ExamFault[] }) {
  if (trials.length === 0) return null;
  return (
    <ul className="trials">
      {trials.map((trial) => (
        <FailedTrial key={trial.id} trial={trial} />
      ))}
    </ul>
  );
}

export function PassedTrials({ trials, areAll }: { trials: readonly ExamFault[]; areAll: boolean }) {
  const words = useMessages(evidenceMessages);
  const t = useMessages(resultMessages);
  if (trials.length === 0) return null;

  return (
    <Fold title={areAll ? t.checked : words.passed(trials.length)}>
      <ul className="trials">
        {trials.map((trial) => (
          <PassedTrial key={trial.id} trial={trial} />
        ))}
      </ul>
    </Fold>
  );
}
