import type { NodeView } from '../../../../views/placement/placement-view';
import { useMessages } from '../../../messages';
import { classes, useDrawing } from '../drawing';
import { unitOf } from '../layout/layout';
import { isPlacementFocus } from './arrangement';
import { DetectionWait } from './DetectionWait';
import { FailureMarks } from './FailureMarks';
import { placementMessages } from './messages';
import { Sign } from './Sign';
import { Slots } from './Slots';
import { figureSigns } from './signs';
import { Weight } from './Weight';

/** What a figure draws on a node: its slots or failures inside it, and its signs on its lower edge. */
export function NodeMarks({ node }: { node: NodeView }) {
  const t = useMessages(placementMessages);
  const { view, scene, layout } = useDrawing();
  const { machine, hold, capacity, failures, priority, formerPriority } = node;
  const unit = unitOf(layout, machine);
  if (!unit) return null;

  const signs = unit.machine?.power === 'running' ? figureSigns(view, node, t) : [];
  const isBarred = signs.some(({ kind }) => kind === 'barred');
  // Where a node lists its services, its nameplate has the word.
  const unsaid = signs.filter(({ text }) => !(scene.hasServices && hold && text === t.hold[hold]));
  // It stands where the clients arrive, and not on the cluster's link.
  const firewall = unsaid.find(({ kind }) => kind === 'firewall');
  const shown = unsaid.filter((sign) => sign !== firewall);
  const weight = priority || formerPriority;

  return (
    <div
      className={classes('node-marks', isBarred && 'is-barred', !layout.isRow && 'is-in-column')}
      data-machine={machine}
      data-side={scene.sides.get(machine)}
      style={unit.box}
    >
      {capacity && <Slots machine={machine} capacity={capacity} />}
      {failures && <FailureMarks machine={machine} failures={failures} />}
      <div className="node-signs">
        {unsaid.length > 0 && <span className="spoken">{machine}</span>}
        {shown.map((sign) => (
          <Sign key={sign.text} sign={sign} />
        ))}
        {isPlacementFocus(scene.focus) && <DetectionWait machine={machine} />}
        {weight ? <Weight priority={weight} isFormer={!priority} /> : null}
      </div>
      {firewall && <Sign sign={firewall} />}
    </div>
  );
}
