import type { SbdDiskView, SbdNodeView, WatchdogView } from '../../../../views/sbd-view';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import type { Unit } from '../layout/arrangement';
import type { Box } from '../layout/geometry';
import { unitOf } from '../layout/layout';
import { useNow } from '../mechanism/StageClock';
import type { Part } from '../storage/layout/parts';
import { DiskWire } from './DiskWire';
import { sbdDiskOf } from './fencing';
import { sbdMessages } from './messages';
import { slotRoute, slotsIn, watchdogPlace } from './places';
import { Ring } from './Ring';
import { Slots } from './Slots';

/** SBD in a lab or the Sandbox: the slots of its disks, each node's wire to them, and each node's watchdog. */
export default function SbdParts({ parts }: { parts?: readonly Part[] }) {
  const { view, scene, layout } = useDrawing();
  const nodes = scene.isDetailed ? [] : (view.roles.sbd?.nodes ?? []);

  return (
    <>
      {layout.stores.map(({ key, disk, box }) => {
        const sbdDisk = sbdDiskOf(view, disk?.id);
        if (!sbdDisk) return null;
        if (!parts) return <SbdDisk key={key} disk={sbdDisk} box={box} />;

        // The picture of storage has wires of its own, and a place for the disk's contents unless it is folded.
        const volume = parts.find(
          (part) => part.kind === 'volume' && part.disk === sbdDisk.id && part.volume.content === 'sbd',
        );
        const isShown = volume || sbdDisk.slots.some(({ message }) => message);
        return isShown && <Slots key={key} disk={sbdDisk} box={volume?.box ?? slotsIn(box)} />;
      })}
      {nodes.map((node) => {
        const unit = unitOf(layout, node.machine);
        return (
          unit && node.watchdog && <Watchdog key={node.machine} node={node} watchdog={node.watchdog} unit={unit} />
        );
      })}
    </>
  );
}

function SbdDisk({ disk, box }: { disk: SbdDiskView; box: Box }) {
  const { layout } = useDrawing();

  return (
    <>
      {disk.readers.map((reader, rank) => {
        const unit = unitOf(layout, reader.machine);
        return unit && <DiskWire key={reader.machine} reader={reader} route={slotRoute(layout, unit, box, rank)} />;
      })}
      <Slots disk={disk} box={slotsIn(box)} />
    </>
  );
}

interface WatchdogProps {
  readonly node: SbdNodeView;
  readonly watchdog: WatchdogView;
  readonly unit: Unit;
}

/** While it is fed it stands still, like the rest of an idle cluster. */
function Watchdog({ node: { machine }, watchdog: { timeoutMs, until }, unit }: WatchdogProps) {
  const t = useMessages(sbdMessages);
  const { layout, scene } = useDrawing();
  const place = watchdogPlace(layout, unit, scene.hasStacks);
  const now = useNow();

  if (until === undefined)
    return (
      <Ring {...place} state="fed" share={1} label={t.fed(machine, timeoutMs / 1000)}>
        <strong>{timeoutMs / 1000}</strong>
      </Ring>
    );

  const left = Math.max(0, until - now);
  return (
    <Ring {...place} state="unfed" share={left / timeoutMs} label={t.unfed(machine)}>
      <strong>{Math.ceil(left / 1000)}</strong>
    </Ring>
  );
}
