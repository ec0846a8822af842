import { entryOf } from '../../../../kernel/records';
import { useMessages } from '../../../messages';
import { classes, useDrawing } from '../drawing';
import type { PlacedStore } from '../layout/arrangement';
import { centreOf, type Size } from '../layout/geometry';
import { unitOf } from '../layout/layout';
import { orderMessages } from '../orders/messages';
import { OrderTiles } from '../orders/OrderTiles';
import type { Batch } from '../orders/rows';
import { sbdDiskOf } from '../sbd/fencing';
import { compareCopies, isInDanger } from '../scene/stores';
import { Disk } from './Disks';
import { Fitted } from './Fitted';
import { roomMessages } from './messages';

/** Half the height of a drum's lid. */
const LID = 9;
const INSET = 4;
const NAME_HEIGHT = 20;

/** A disk with the service's data, and the orders that lie on it. */
export function Store({ store, batches }: { store: PlacedStore; batches: readonly Batch[] }) {
  const t = useMessages(orderMessages);
  const { syncing } = useMessages(roomMessages);
  const { view, scene, layout } = useDrawing();
  const { box, disk, orders, kind, machine } = store;

  const owner = entryOf(view.machines, machine);
  const isOff = owner?.power !== 'running';
  const isDamaged = Boolean(disk?.damage) || orders?.unreadable === 'damaged';
  // The lost orders are the harm, and red marks it once.
  const hasLosses = batches.some(({ kind }) => kind === 'lost');
  const isAtRisk = !hasLosses && (isDamaged || (disk && isInDanger(view, disk)));
  const hasDiverged = scene.stores.some(
    (other) => other.key !== store.key && compareCopies(view, store, other) === 'diverged',
  );
  const sync = kind === 'copy' ? owner?.drbd?.find((volume) => volume.sync)?.sync : undefined;

  const above = unitOf(layout, machine)?.box;
  const isNamed = kind === 'copy' && !(layout.isRow && above && centreOf(above) === centreOf(box));
  const inside = { left: INSET, top: 2 * LID + 2, width: box.width - 2 * INSET, height: box.height - 3 * LID - 4 };
  const lines = Number(isNamed || disk !== undefined);
  // The slots of an SBD disk leave only the lid for its name.
  const lid = sbdDiskOf(view, disk?.id) && { ...inside, top: 0, height: NAME_HEIGHT };
  const name = store.inside?.name ??
    lid ?? { ...inside, height: orders || !disk ? lines * NAME_HEIGHT : inside.height };
  const contents = store.inside?.orders ?? {
    ...inside,
    top: name.top + name.height,
    height: inside.height - name.height,
  };
  const unreadable = orders?.dormant ? undefined : orders?.unreadable && t.unreadable[orders.unreadable];
  return (
    // biome-ignore lint/a11y/useSemanticElements: a drawing, not a form
    <div
      className={classes(
        'store',
        isOff && 'is-off',
        store.isIdle && 'is-idle',
        isAtRisk && 'is-at-risk',
        hasDiverged && 'has-diverged',
      )}
      style={box}
      role="group"
      aria-label={kind === 'copy' ? t.card.diskOf(machine) : t.card.sharedDisk}
      title={unreadable}
      data-side={kind === 'copy' ? scene.sides.get(machine) : undefined}
    >
      <Drum size={box} isCracked={isDamaged && !hasLosses} />
      {name.height > 0 && (
        <div className="store-name" style={name}>
          <Fitted size={name}>
            {disk ? (
              <Disk disk={disk} width={store.inside?.name.width} />
            ) : (
              <span className="store-owner">{machine}</span>
            )}
          </Fitted>
        </div>
      )}
      {batches.length > 0 && <OrderTiles batches={batches} box={contents} />}
      {batches.length === 0 && (sync || unreadable) && (
        <p className="store-note" style={contents} role="img" aria-label={sync ? syncing(sync.percent) : unreadable}>
          {sync ? `${sync.percent}%` : '?'}
        </p>
      )}
      {!orders && !sync && !isOff && kind === 'copy' && <div className="store-data" style={contents} />}
    </div>
  );
}

export function Drum({ size: { width, height }, isCracked }: { size: Size; isCracked: boolean }) {
  const radius = width / 2;
  const step = height / 7;
  return (
    <svg className="wires drum" aria-hidden="true">
      <path d={`M0 ${LID}V${height - LID}a${radius} ${LID} 0 0 0 ${width} 0V${LID}`} />
      <ellipse cx={radius} cy={LID} rx={radius} ry={LID} />
      {isCracked && (
        <path
          className="crack"
          d={`M${width - 34} 3l-9 ${step} 15 ${step} -9 ${step} 17 ${step} -4 ${1.6 * step} 10 ${-1.8 * step} -14 ${-step} 10 ${-step} -14 ${-step} 12 ${-0.7 * step}z`}
        />
      )}
    </svg>
  );
}
