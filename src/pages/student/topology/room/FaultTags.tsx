import type { PublicView } from '../../../../engine/view';
import type { Fault } from '../../../../faults/fault';
import type { FaultView, MachineView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import type { Unit } from '../layout/arrangement';
import { FULL_MESH_MAX, hasTooManyCuts } from '../layout/link-arcs';
import { cabledNics } from '../layout/ports';
import { cutOffFrom, isNetworkHidden } from '../links';
import { mechanismMessages } from '../mechanism/messages';
import { topologyMessages } from '../messages';
import { type RoomMessages, roomMessages } from './messages';
import { Tag } from './Tag';

/** More names than this are replaced by their count. */
const NAMES_MAX = 2;

/** The nodes that have yet to notice that a machine's corosync is gone. */
function stillCounting({ mechanism, machines }: PublicView, { name, cluster, fence }: MachineView): string[] {
  if (cluster || fence) return [];
  const ring = mechanism.rings.find(({ members, lostAt }) => lostAt && members.includes(name));
  return Object.values(machines).flatMap((each) =>
    each.cluster && ring?.members.includes(each.name) ? each.name : [],
  );
}

/** Names the fault inside a machine that a request would repair. */
function faultOf(repair: Fault, { fault: t }: RoomMessages): string | undefined {
  switch (repair.kind) {
    case 'process':
      return t.hung(repair.name ?? '');
    case 'disk':
      return repair.action === 'free' ? t.full(repair.path ?? '/') : t.slow;
    case 'cord':
      return t.cord(repair.pdu);
    case 'fence':
    case 'load':
      return t[repair.kind];
    default:
      return undefined;
  }
}

/** Names a fault that degrades a link without cutting it. */
function weaknessOf({ flaps, lossPercent, delayMs }: FaultView, { fault: t }: RoomMessages): string | undefined {
  if (flaps) return t.flaps;
  if (lossPercent !== undefined) return t.loss(lossPercent);
  return delayMs > 0 ? t.delay(delayMs) : undefined;
}

/** What is broken at a machine, and who doesn't know of it yet. */
export function FaultTags({ unit, machine }: { unit: Unit; machine: MachineView }) {
  const t = useMessages(roomMessages);
  const { topology } = useMessages(topologyMessages);
  const { stillCounted } = useMessages(mechanismMessages);
  const { view, scene, layout } = useDrawing();
  if (isNetworkHidden(view)) return null;

  const namesOf = (names: readonly string[]) =>
    names.length > NAMES_MAX ? topology.machines(names.length) : names.join(', ');
  const inUse = layout.units.flatMap((each) => (each.kind !== 'spare' && each.machine) || []);
  const cutOff = unit.kind === 'spare' ? [] : cutOffFrom(view, machine, inUse);
  const isIsolated = 2 * cutOff.length >= inUse.length;
  const hasArcs = unit.site !== undefined && inUse.length <= FULL_MESH_MAX;
  const believers = stillCounting(view, machine);
  const unplugged = cabledNics(machine).flatMap(({ nic }) => (nic.plugged ? [] : t.fault.unplugged(nic.name)));
  const faults = [
    ...view.faults.flatMap((fault) => (fault.from === machine.name && weaknessOf(fault, t)) || []),
    ...view.repairs.flatMap(
      (repair) => ('machine' in repair && repair.machine === machine.name && faultOf(repair, t)) || [],
    ),
    ...(machine.hardware?.cords ?? []).flatMap(({ pdu, isOutletOn }) => (isOutletOn ? [] : t.outlet(pdu, false))),
    ...(machine.hardware?.bmc?.hasPower === false ? [t.fault.bmc] : []),
    ...(believers.length > 0 && machine.power === 'running' ? [t.fault.corosync] : []),
  ];
  return (
    <>
      {[...new Set([...unplugged, ...faults])].map((text) => (
        <Tag
          key={text}
          tone="bad"
          detail="fault"
          glyph="cross"
          isEssential={(faults.includes(text) || scene.siteMap !== undefined) && machine.power !== 'off'}
        >
          {text}
        </Tag>
      ))}
      {cutOff.length > 0 && (isIsolated || !hasArcs) && (
        <Tag
          tone="bad"
          detail={isIsolated || unit.kind !== 'node' ? 'resourceState' : 'aside'}
          glyph="cross"
          title={cutOff.join(', ')}
          isEssential={hasTooManyCuts(scene)}
        >
          {topology.cutOff(namesOf(cutOff))}
        </Tag>
      )}
      {believers.length > 0 && (
        <Tag tone="belief" detail="step">
          {stillCounted(namesOf(believers))}
        </Tag>
      )}
    </>
  );
}
