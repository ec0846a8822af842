import { Scrubber } from '../timeline/Scrubber';
import { TopologyPanel } from '../topology/TopologyPanel';

export function StagePanel() {
  return (
    <div className="scrubbed-stage">
      <TopologyPanel />
      <Scrubber />
    </div>
  );
}
