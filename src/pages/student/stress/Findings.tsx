import type { Finding } from '../../../analysis/stress/finding';
import type { Summary } from '../../../analysis/stress/summary';
import { useMessages, useTranslate } from '../../messages';
import { InlineCode } from '../../shared/ui/InlineCode';
import { stressMessages } from './messages';

export function FindingText({ finding }: { finding: Finding }) {
  const t = useMessages(stressMessages);
  const translate = useTranslate();
  return (
    <>
      <p className="stress-finding">{translate(finding.text)}</p>
      {finding.causes.map(({ text }) => (
        <p key={text.en}>
          {t.cause}: {translate(text)}
        </p>
      ))}
      {finding.dependsOn && (
        <p className="stress-note">
          {t.dependsOn}: {translate(finding.dependsOn)}
        </p>
      )}
      {finding.kind === 'rule' && (
        <>
          <p>
            {t.reason}: <InlineCode text={translate(finding.reason)} />
          </p>
          <p>
            {t.cure}: <InlineCode text={translate(finding.cure)} />
          </p>
          <p className="stress-note">
            {t.source}: {finding.source}
          </p>
        </>
      )}
    </>
  );
}

/** Everything found so far, each with the scenarios that show it. */
export function Findings({ summary, select }: { summary: Summary; select: (id: string) => void }) {
  const t = useMessages(stressMessages);
  const translate = useTranslate();
  return (
    <>
      {summary.findings.length > 0 && <h2>{t.findings}</h2>}
      <ul className="stress-findings">
        {summary.findings.map(({ finding, effects, scenarios }) => (
          <li key={`${finding.text.en} ${scenarios[0]?.id}`}>
            <FindingText finding={finding} />
            {effects.map(({ text }) => (
              <p key={text.en}>
                {t.effect}: {translate(text)}
              </p>
            ))}
            {scenarios.map(({ id, title }) => (
              <button key={id} type="button" className="stress-cell" onClick={() => select(id)}>
                {translate(title)}
              </button>
            ))}
          </li>
        ))}
      </ul>
      {summary.singlePoints.length > 0 && <h2>{t.singlePoints}</h2>}
      <ul className="stress-findings">
        {summary.singlePoints.map(({ text }) => (
          <li key={text.en}>{translate(text)}</li>
        ))}
      </ul>
    </>
  );
}
