import { useSession } from '../../shared/state/session';
import { Scrubber } from '../timeline/Scrubber';
import { TopologyPanel } from '../topology/TopologyPanel';
import { useIsTimeShown } from './time-shown';

export function StagePanel() {
  const isTimeShown = useIsTimeShown();
  const isPlaying = useSession(({ view }) => view.playback !== null);
  return (
    <div className="scrubbed-stage">
      <TopologyPanel />
      {(isTimeShown || isPlaying) && <Scrubber />}
    </div>
  );
}
