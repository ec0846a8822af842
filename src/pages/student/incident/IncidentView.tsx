import type { Story } from '../../../incidents/incident';
import { zoneText } from '../../../incidents/time-text';
import { useMessages, useTranslate } from '../../messages';
import { RehearseButton } from '../rehearsal/RehearseButton';
import { ChooseButton } from './ChooseButton';
import { LogPanel } from './LogPanel';
import { incidentMessages } from './messages';
import { StepPanel } from './StepPanel';
import { StoryPanel } from './StoryPanel';
import { SummaryPanel } from './SummaryPanel';
import { closeIncident } from './session';

/** The summary, and below it the story, the chosen step and the logs. */
export function IncidentView({ story, name }: { story: Story; name: string }) {
  const t = useMessages(incidentMessages);
  const translate = useTranslate();
  const { cluster, version, steps, zone, dates } = story;
  const notices = story.notices.filter(({ kind }) => kind !== 'coverage');
  const facts = [cluster, version && `Pacemaker ${version}`, dates.join(' – '), t.about(steps.length, zoneText(zone))];
  // These change what the decisions mean, so they are never folded away.
  const urgent = notices.filter(({ kind }) => kind === 'newer' || kind === 'no-status' || kind === 'invalid');
  const others = notices.filter((notice) => !urgent.includes(notice));
  return (
    <div className="incident">
      <div className="incident-head">
        <h1>{name}</h1>
        <p>{facts.filter(Boolean).join(' · ')}</p>
        {steps.length > 0 && <RehearseButton />}
        <ChooseButton label={t.another} />
        <button type="button" className="button" onClick={closeIncident}>
          {t.close}
        </button>
      </div>
      <SummaryPanel story={story} />
      {notices.length > 0 && (
        <div className="incident-notices" role="note">
          {urgent.map(({ text }) => (
            <p key={text.en}>{translate(text)}</p>
          ))}
          {others.length > 0 && (
            <details open={others.length === 1}>
              <summary hidden={others.length === 1}>{t.notices(others.length)}</summary>
              {others.map(({ text }) => (
                <p key={text.en}>{translate(text)}</p>
              ))}
            </details>
          )}
        </div>
      )}
      <div className="incident-panels">
        <StoryPanel story={story} />
        {steps.length > 0 && <StepPanel story={story} />}
        {story.logNodes.length > 0 && <LogPanel story={story} />}
      </div>
    </div>
  );
}
