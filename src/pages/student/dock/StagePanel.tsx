import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { Icon } from '../../shared/ui/icons';
import { Scrubber } from '../timeline/Scrubber';
import { TopologyPanel } from '../topology/TopologyPanel';
import { useIsFirstLook } from '../use-first-look';
import { isStageFull, toggleFullStage } from './full-stage';
import { useIsTimeShown } from './time-shown';

export function StagePanel() {
  const isTimeShown = useIsTimeShown();
  const isPlaying = useSession(({ view }) => view.playback !== null);
  return (
    <div className="scrubbed-stage">
      <TopologyPanel buttons={<FullStageToggle />} />
      {(isTimeShown || isPlaying) && <Scrubber />}
    </div>
  );
}

function FullStageToggle() {
  const label = useMessages().keys.fullStage;
  // Every change of the dock is saved in the settings.
  const isFull = useSettings(isStageFull);
  const isFirstLook = useIsFirstLook();
  if (isFirstLook && !isFull) return null;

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
