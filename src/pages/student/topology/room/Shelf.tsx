import { useMemo } from 'react';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import type { PlacedStore } from '../layout/arrangement';
import { centreOf, middleOf, rightOf, severedPath, spanning } from '../layout/geometry';
import { unitOf } from '../layout/layout';
import { diskRoute } from '../layout/routes';
import { Wire, Wires } from '../mechanism/Wire';
import { orderMessages } from '../orders/messages';
import { batchesOn } from '../orders/placement';
import { rowsOf } from '../orders/rows';
import { sbdDiskOf } from '../sbd/fencing';
import { compareCopies, mirrorLinkOf } from '../scene/stores';
import { roomMessages } from './messages';
import { Store } from './Store';

const SIGN = 32;
const HINDERED = ['waiting', 'bounced', 'lost'];

/** The disks with the service's data. */
export function Shelf() {
  const t = useMessages(orderMessages);
  const { data } = useMessages(roomMessages);
  const {
    view: { orders, account },
    layout: { stores },
    actions,
  } = useDrawing();
  const rows = useMemo(() => (orders ? rowsOf(orders, t) : []), [orders, t]);
  const [first] = stores;
  if (!first) return null;

  const shelf = spanning(first.box, (stores.at(-1) ?? first).box);
  return (
    // A page may have several figures, and its landmarks must differ.
    <section
      className="shelf"
      role={actions.selectResource ? undefined : 'group'}
      style={shelf}
      aria-label={orders ? t.title : data}
    >
      <div style={{ left: -shelf.left, top: -shelf.top }}>
        {stores.map((store) => {
          const batches = orders && store.orders ? batchesOn(orders, rows, store.orders, account?.from) : [];
          return <Store key={store.key} store={store} batches={batches} />;
        })}
        {stores.slice(1).map((store, at) => (
          <ComparisonSign key={store.key} left={stores[at] ?? first} right={store} />
        ))}
        {stores.slice(1).map((store, at) => (
          <MirrorLink key={store.key} left={stores[at] ?? first} right={store} />
        ))}
      </div>
    </section>
  );
}

function ComparisonSign({ left, right }: { left: PlacedStore; right: PlacedStore }) {
  const t = useMessages(roomMessages).comparison;
  const comparison = compareCopies(useDrawing().view, left, right);
  if (comparison === 'unknown') return null;

  const corner = { left: (rightOf(left.box) + right.box.left - SIGN) / 2, top: middleOf(left.box) - SIGN / 2 };
  return (
    <svg
      className="comparison"
      data-comparison={comparison}
      style={{ ...corner, width: SIGN }}
      viewBox="0 0 16 16"
      role="img"
    >
      <title>{t[comparison](left.machine, right.machine)}</title>
      <path d={comparison === 'same' ? 'M3 6h10M3 10h10' : 'M2 5.8h12M2 10.2h12M10.5 2l-5 12'} />
    </svg>
  );
}

function MirrorLink({ left, right }: { left: PlacedStore; right: PlacedStore }) {
  const t = useMessages(roomMessages);
  const { view, scene } = useDrawing();
  const state = mirrorLinkOf(view, left, right);
  if (!state) return null;

  const y = left.box.top + left.box.height / 5;
  const route = [
    [rightOf(left.box), y],
    [right.box.left, y],
  ] as const;
  if (state === 'connected')
    return (
      !scene.isDetailed && (
        <Wires>
          <Wire points={route} tone="idle" />
        </Wires>
      )
    );

  return (
    <svg className="wires" role="img" aria-label={t.notReplicating(left.machine, right.machine)}>
      <path className="broken-mirror" d={severedPath(route)} />
    </svg>
  );
}

/** A coloured line from each machine that writes to a disk, and a grey one from the machine that only has it. */
export function StoreLines() {
  const { view, scene, layout } = useDrawing();

  const lineTo = ({ key, kind, box, writers, disk }: PlacedStore, machine: string) => {
    const unit = unitOf(layout, machine);
    const isWriter = writers.includes(machine);
    if (!unit || (kind === 'copy' && !layout.isRow && !isWriter)) return null;

    const side = scene.sides.get(machine);
    const isLeft = kind === 'copy' ? centreOf(box) <= layout.width / 2 : side !== 'b';
    // From the disk outwards, so that the dashes of lines that share a stretch coincide.
    const points = diskRoute(layout, unit, box, isLeft).toReversed();
    const isHindered = disk?.users.some((user) => user.machine === machine && HINDERED.includes(user.access));
    return (
      <g key={`${key} ${machine}`} data-side={side}>
        {isHindered ? (
          <Wire points={points} tone="warn" isDashed />
        ) : (
          <Wire points={points} tone={isWriter ? 'service' : 'idle'} />
        )}
      </g>
    );
  };

  return (
    <Wires>
      {layout.stores.flatMap((store) => {
        // SBD draws the nodes' wires itself.
        if (sbdDiskOf(view, store.disk?.id)) return lineTo(store, store.machine);

        const hindered =
          store.disk?.users.flatMap(({ machine, access }) => (HINDERED.includes(access) ? machine : [])) ?? [];
        return [...new Set([store.machine, ...hindered, ...store.writers])].map((machine) => lineTo(store, machine));
      })}
    </Wires>
  );
}
