import { Placement } from '../placement/Placement';
import { Topology, type TopologyProps } from '../Topology';
import { CutHandle } from './CutHandle';
import { Mechanism } from './Mechanism';

/** The overview as a figure has it: without a headline, and with the mechanism that its aspects name. */
export function FigureTopology({ view, aspects }: Pick<TopologyProps, 'view' | 'aspects'>) {
  return (
    <Topology view={view} level="overview" headline={false} aspects={aspects}>
      <Mechanism />
      <Placement />
      <CutHandle />
    </Topology>
  );
}
