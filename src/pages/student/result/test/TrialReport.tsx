import type { ExamFault } from '../../../../engine/ports';
import { evidenceMessages } from '../../../../lab/grading/evidence-messages';
import type { Translated } from '../../../../text/translated';
import { useMessages, useTranslate } from '../../../messages';
import { useSettings } from '../../../shared/state/settings';
import { InlineCode } from '../../../shared/ui/InlineCode';
import { Fold } from '../Fold';
import { resultMessages } from '../messages';
import './trial-report.css';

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

interface FailureProps {
  readonly trial: ExamFault;
  /** Otherwise it couldn't be tried or judged, and only the reason is told. */
  readonly isJudged: boolean;
  readonly hasFault: boolean;
}

export function FailedTrial({
  trial: { title, detail, headline: seen = detail, evidence },
  isJudged,
  hasFault,
}: FailureProps) {
  const t = useMessages(resultMessages);
  const words = useMessages(evidenceMessages);
  const language = useSettings((settings) => settings.language);

  const headline = seen[language];
  const rest = detail[language].slice(headline.length).trim();

  if (!isJudged)
    return (
      <p className="trial">
        <InlineCode text={detail[language]} />
      </p>
    );

  /** Leaves out a single fact that the lines above state already. It may begin with its service's name. */
  const unsaid = (facts: readonly Translated[]) => {
    const only = facts.length === 1 ? facts[0]?.[language].replace(/^\S+: /, '') : undefined;
    return only && `${headline} ${rest}`.includes(only) ? [] : facts;
  };

  return (
    <div className="trial trial-failed">
      <p className="trial-title">
        <InlineCode text={headline} />
      </p>
      <p className="goal-reason">{t.failedTest(title[language])}</p>
      <Fold title={t.evidence}>
        {rest !== '' && (
          <p>
            <InlineCode text={rest} />
          </p>
        )}
        {evidence && hasFault && (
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
    </div>
  );
}

export function PassedTrial({ trial: { title, detail, tried = [], isUnneeded } }: { trial: ExamFault }) {
  const words = useMessages(evidenceMessages);
  const translate = useTranslate();
  return (
    <div className={isUnneeded ? 'trial' : 'trial trial-passed'}>
      <p className="trial-title">{translate(title)}</p>
      <p className="goal-reason">
        <InlineCode text={translate(detail)} />
      </p>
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
    </div>
  );
}
