import type { PublicView } from '../../../engine/view';
import { useStageLevel } from '../topology/stage-level';
import { Topology } from '../topology/Topology';

const HEIGHT = 430;

/** A read-only topology. It is hidden from screen readers because the player's log has the same information. */
export function PlayerTopology({ view }: { view: PublicView }) {
  const level = useStageLevel();

  return (
    <div className="course-screen" inert>
      <Topology view={view} height={HEIGHT} level={level} narration />
    </div>
  );
}
