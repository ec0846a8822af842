import { useDrawing } from '../drawing';
import { IslandVotes } from '../room/Islands';
import { Arrows } from './Arrows';
import { isPlacementFocus } from './arrangement';
import { MemberStack } from './MemberStack';
import { NodeMarks } from './NodeMarks';
import { ScoreBars } from './ScoreBars';
import { Services } from './Services';
import { Uplinks } from './Uplinks';
import './marks.css';
import './figure.css';

/** The scheduler's reasons in a figure, drawn over the room. */
export function Placement() {
  const { view, scene } = useDrawing();
  const { placement } = view.mechanism;
  if (!placement) return null;
  if (scene.focus === 'members') return <MemberStack placement={placement} />;

  const { parts, nodes, ranking } = placement;

  return (
    <>
      {nodes.map((node) => (
        <NodeMarks key={node.machine} node={node} />
      ))}
      {isPlacementFocus(scene.focus) && (
        <>
          {parts.includes('uplink') && <Uplinks nodes={nodes} />}
          {scene.hasVotes && <IslandVotes />}
          <Services placement={placement} />
          <Arrows placement={placement} />
          {ranking && <ScoreBars ranking={ranking} />}
        </>
      )}
    </>
  );
}
