import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { Icon } from '../../shared/ui/icons';
import { useNarrow } from '../../shared/ui/use-narrow';
import { Scrubber } from '../timeline/Scrubber';
import { useStageLevel } from '../topology/stage-level';
import { TopologyPanel } from '../topology/TopologyPanel';
import { isStageFull, toggleFullStage } from './full-stage';
import { useChoices, useIsInSight } from './layout';
import { closeTimeline, openTimeline } from './panels';
import { TERMINALS, TIMELINE } from './tabs';
import { useIsTimeShown } from './time-shown';

export function StagePanel() {
  const isTimeShown = useIsTimeShown();
  const isPlaying = useSession(({ view }) => view.playback !== null);
  // The narrow layout has a tab for the timeline.
  const isNarrow = useNarrow();
  const hasTimeline = useIsInSight(TIMELINE) && !isNarrow;
  const isBesideTerminals = useIsInSight(TERMINALS) && !isNarrow;

  return (
    <div className="scrubbed-stage">
      <TopologyPanel buttons={<FullStageToggle />} isBesideTerminals={isBesideTerminals} />
      {(isTimeShown || isPlaying) && (
        <Scrubber isTimelineInSight={hasTimeline}>{!isNarrow && <TimelineToggle isOpen={hasTimeline} />}</Scrubber>
      )}
    </div>
  );
}

function TimelineToggle({ isOpen }: { isOpen: boolean }) {
  const { title } = useMessages().timeline;
  return (
    <button
      type="button"
      className="bar-button"
      aria-expanded={isOpen}
      aria-label={title}
      title={title}
      onClick={isOpen ? closeTimeline : openTimeline}
    >
      <Icon>
        <path d={isOpen ? 'M3 6l5 5 5-5' : 'M3 10l5-5 5 5'} />
      </Icon>
    </button>
  );
}

function FullStageToggle() {
  const label = useMessages().keys.fullStage;
  const isFull = useChoices(isStageFull);
  const level = useStageLevel();
  if (level === 'overview' && !isFull) return null;

  return (
    <button
      type="button"
      className="bar-button full-stage-toggle"
      aria-pressed={isFull}
      aria-label={label}
      title={`${label} (Alt+M)`}
      onClick={toggleFullStage}
    >
      <Icon>
        <path d={isFull ? 'M2 6h4V2M14 6h-4V2M2 10h4v4M14 10h-4v4' : 'M2 6V2h4M14 6V2h-4M2 10v4h4M14 10v4h-4'} />
      </Icon>
    </button>
  );
}
