import { entryOf } from '../../../../kernel/records';
import type { PlacementView } from '../../../../views/placement/placement-view';
import { useMessages } from '../../../messages';
import { chipOf } from '../chips';
import { useDrawing } from '../drawing';
import { rightOf } from '../layout/geometry';
import { Wires } from '../mechanism/Wire';
import { ResourceChip } from '../ResourceChip';
import { Arrow } from './Arrows';
import { placementMessages } from './messages';
import { Turn } from './Turn';

const CLEARANCE = 6;
/** Above the blocks, for the arrows' names. */
const HEADROOM = 30;
/** From the blocks to the arrows, beyond the turns. */
const ARROW_OFFSET = 48;

/** A group's members as blocks, each resting on the one before it. They start upwards, and stop downwards. */
export function MemberStack({ placement }: { placement: PlacementView }) {
  const t = useMessages(placementMessages);
  const { view, layout } = useDrawing();
  const group = Object.values(view.resources).find(({ kind }) => kind === 'group');
  const box = layout.units[0]?.box;
  if (!group || !box) return null;

  const members = group.parts.flatMap((id) => entryOf(view.resources, id) ?? []);
  // Disabling the whole group is only how the figure holds it back until it begins.
  const isUnstarted = !placement.turns?.start.length;
  const bottom = box.top - CLEARANCE;
  const up = box.left - ARROW_OFFSET;
  const down = rightOf(box) + ARROW_OFFSET;
  const upright = (x: number, from: number, to: number) => [[x, from] as const, [x, to] as const];

  return (
    <>
      <ol className="member-stack" style={{ ...box, top: HEADROOM, height: bottom - HEADROOM }}>
        {members.map((member) => (
          <li key={member.id}>
            <ResourceChip
              chip={chipOf(view, isUnstarted ? { ...member, idle: null } : member, member.places[0]?.machine ?? null)}
            />
            {placement.disabled.includes(member.id) && !isUnstarted && <small>{t.disabled}</small>}
            <Turn placement={placement} action="start" resource={member.id} />
            <Turn placement={placement} action="stop" resource={member.id} />
          </li>
        ))}
      </ol>
      <Wires>
        <Arrow points={upright(up, bottom, HEADROOM)} isMandatory />
        <Arrow points={upright(down, HEADROOM, bottom)} isMandatory />
      </Wires>
      <p className="arrow-name" data-side-of="above" style={{ left: up, top: HEADROOM }}>
        {t.turn.start}
      </p>
      <p className="arrow-name" data-side-of="above" style={{ left: down, top: HEADROOM }}>
        {t.turn.stop}
      </p>
    </>
  );
}
