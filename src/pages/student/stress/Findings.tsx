import { answerOf } from '../../../analysis/causes/answer';
import { keyOf } from '../../../analysis/diagnosis/cause';
import { type Finding, symptomKey } from '../../../analysis/stress/finding';
import type { Summary, SummaryFinding } from '../../../analysis/stress/summary';
import type { Translated } from '../../../text/translated';
import { useMessages, useTranslate } from '../../messages';
import { CommandLine } from '../../shared/markdown/CommandLine';
import { InlineCode } from '../../shared/ui/InlineCode';
import { stressMessages } from './messages';

export function Labelled({ label, text, isNote }: { label: string; text?: Translated; isNote?: boolean }) {
  const translate = useTranslate();
  return (
    text && (
      <p className={isNote ? 'stress-note' : undefined}>
        {label}: <InlineCode text={translate(text)} />
      </p>
    )
  );
}

const causesOf = (finding: Finding) => finding.causes.filter((cause) => keyOf(cause) !== symptomKey(finding));

const wordsOf = (finding: Finding) =>
  JSON.stringify(causesOf(finding).map(({ text, proof }) => [text.en, Boolean(proof)]));

/** A finding within its scenario. Causes that the next one shares are told there, and the cure in the list of findings. */
export function FindingText({ finding, next }: { finding: Finding; next?: Finding }) {
  const t = useMessages(stressMessages);
  const translate = useTranslate();
  const causes = next && wordsOf(next) === wordsOf(finding) ? [] : causesOf(finding);
  return (
    <>
      <p className="stress-finding">{translate(finding.text)}</p>
      {causes.map((cause) => (
        <Labelled key={keyOf(cause)} label={cause.proof ? t.cause : t.suspect} text={cause.text} />
      ))}
      <Labelled label={t.dependsOn} text={finding.dependsOn} isNote />
    </>
  );
}

function Answer({ found, isExplained }: { found: SummaryFinding; isExplained: boolean }) {
  const t = useMessages(stressMessages);
  const translate = useTranslate();
  const { cause, finding, effects } = found;
  const { headline, check } = answerOf(found);
  return (
    <>
      <p className="stress-finding">{translate(cause || isExplained ? headline : finding.text)}</p>
      {cause?.proof ? <p>{t.cure}:</p> : <Labelled label={t.advice} text={cause?.cure} />}
      {cause?.commands?.map(({ machine, text }) => (
        <CommandLine key={`${machine} ${text}`} machine={machine} text={text} />
      ))}
      <Labelled label={t.check} text={check} isNote />
      {effects.map((effect) => (
        <Labelled key={symptomKey(effect)} label={t.effect} text={effect.text} />
      ))}
      <Labelled label={t.dependsOn} text={finding.dependsOn} isNote />
      {finding.kind === 'rule' && (
        <>
          <Labelled label={t.reason} text={finding.reason} />
          <p className="stress-note">
            {t.source}: {finding.source}
          </p>
        </>
      )}
    </>
  );
}

interface Props {
  readonly summary: Summary;
  /** False if the test was cancelled or a drill hides the causes. A missing cause is then not an unknown one. */
  readonly isExplained: boolean;
  readonly select: (id: string) => void;
}

/** Everything found so far, each with the scenarios that show it. */
export function Findings({ summary, isExplained, select }: Props) {
  const t = useMessages(stressMessages);
  const translate = useTranslate();
  return (
    <>
      {summary.findings.length > 0 && <h2>{t.findings}</h2>}
      <ul className="stress-findings">
        {summary.findings.map((found) => (
          <li key={found.key}>
            <Answer found={found} isExplained={isExplained} />
            {found.scenarios.map(({ id, title }) => (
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
