import { useEffect, useRef } from 'react';
import type { ScenarioResult } from '../../../analysis/stress/run';
import { switchedOnText } from '../../../analysis/stress/scenario-text';
import type { World } from '../../../world/world';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSettings } from '../../shared/state/settings';
import { FindingText } from './Findings';
import { stressMessages } from './messages';
import { rangeText } from './range-text';
import { Story } from './Story';

/** What happened in one scenario of the tested world, with a button to replay it. */
export function ScenarioDetails({ world, result }: { world: World; result: ScenarioResult }) {
  const t = useMessages(stressMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const box = useRef<HTMLElement>(null);
  useEffect(() => void box.current?.scrollIntoView({ block: 'nearest' }), []);
  const { id, faults, title, verdict, reason, outages, unjudged, fenced, findings, singlePoints } = result;
  const hasRun = result.story.length > 0;
  return (
    <section ref={box} className="stress-details" aria-label={translate(title)}>
      <h2>
        {translate(title)}: {t.verdicts[verdict]}
      </h2>
      {reason && <p>{translate(reason)}</p>}
      {hasRun && outages.length === 0 && <p>{t.noOutage}</p>}
      {outages.map(({ service, recovered, ...range }) => (
        <p key={service}>{recovered ? t.outage(service, rangeText(range, language)) : t.down(service)}</p>
      ))}
      {unjudged.length > 0 && <p>{t.unjudged(unjudged.join(', '))}</p>}
      {fenced.length > 0 && (
        <p>
          {t.fenced(fenced.join(', '))}
          {result.bmcAssumption && ` (${translate(result.bmcAssumption)})`}
        </p>
      )}
      {result.switchedOn && <p>{translate(switchedOnText(result.switchedOn))}</p>}
      {findings.map((finding, at) => (
        <FindingText key={finding.text.en} finding={finding} next={findings[at + 1]} />
      ))}
      {singlePoints.map(({ text }) => (
        <p key={text.en}>{translate(text)}</p>
      ))}
      <Story result={result} />
      {hasRun && (
        <button type="button" className="button" onClick={() => act.watchScenario({ world, scenario: { id, faults } })}>
          {t.replay}
        </button>
      )}
    </section>
  );
}
