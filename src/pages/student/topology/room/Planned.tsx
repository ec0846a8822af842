import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import type { Unit } from '../layout/arrangement';
import { Cylinder } from './Disks';
import { DETAIL } from './detail';
import { roomMessages } from './messages';
import { Tag } from './Tag';

/** What the lab has yet to build, as faint outlines in the first unit that could hold it. */
export function PlannedParts({ unit }: { unit: Unit }) {
  const t = useMessages(roomMessages);
  const { view, layout, plan } = useDrawing();
  const isFirst = unit === layout.units.find(({ kind }) => kind === unit.kind);
  // During a failover, an outline would look like one of its steps.
  if (!isFirst || unit.machine?.power === 'off' || view.mechanism.shots.length > 0) return null;

  const agents = plan.resources.map(({ agent, count }) => (count > 1 ? `${agent} ×${count}` : agent));
  const parts = {
    node: [...agents, ...(plan.fenceDevices > 0 ? [t.fenceDevices(plan.fenceDevices)] : [])],
    array: plan.sessions > 0 ? [t.sessions(plan.sessions)] : [],
    witness: plan.hasVote && unit.machine ? [t.vote] : [],
    spare: [],
  }[unit.kind];
  const luns = Array.from({ length: unit.kind === 'array' ? plan.luns : 0 }, (_, at) => at);
  return (
    <>
      {luns.map((lun) => (
        <span key={lun} className="disk is-planned" role="img" aria-label={t.toBuild('LUN')} data-detail={DETAIL.aside}>
          <Cylinder /> LUN
        </span>
      ))}
      {parts.length > 0 && (
        <Tag tone="planned" detail="aside">
          {unit.machine ? t.toBuild(parts.join(', ')) : parts.join(', ')}
        </Tag>
      )}
    </>
  );
}
