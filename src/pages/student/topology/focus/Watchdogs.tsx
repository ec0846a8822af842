import { Fragment } from 'react';
import type { MsgwaitView, SbdNodeView } from '../../../../views/sbd-view';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { type Box, bottomOf, centreOf, clamp, middleOf, type Point, rightOf } from '../layout/geometry';
import { unitOf } from '../layout/layout';
import { useNow } from '../mechanism/StageClock';
import { Wire, Wires } from '../mechanism/Wire';
import { Drum } from '../room/Store';
import { DiskWire } from '../sbd/DiskWire';
import { sbdMessages } from '../sbd/messages';
import { slotsIn } from '../sbd/places';
import { Ring } from '../sbd/Ring';
import { Slots } from '../sbd/Slots';

const RING = 46;
const ARROW = 24;
const DAEMON = { width: 60, height: 26 } as const;
const DISK = { width: 132, height: 76 } as const;
/** From the machines down to the disk. */
const STEM = 56;
/** sbd feeds the watchdog once in each of its rounds. */
const ROUND_MS = 1000;

const seconds = (ms: number) => (ms / 1000).toFixed(1);

/** The daemon is on the lower edge of its machine, towards the disk, and the watchdog on the outer corner. */
function placesOn(card: Box, isLeft: boolean): { daemon: Box; ring: Point } {
  // Beside a narrow machine, the daemon gives way to the arrow.
  const inset = Math.max(card.width - DAEMON.width - 10, RING + ARROW);
  const left = isLeft ? card.left + inset : rightOf(card) - inset - DAEMON.width;
  const daemon = { ...DAEMON, left, top: bottomOf(card) - 1 };
  return { daemon, ring: [isLeft ? card.left + RING / 2 : rightOf(card) - RING / 2, middleOf(daemon) + 6] };
}

function routeBetween(daemon: Box, disk: Box): Point[] {
  const x = centreOf(daemon);
  const start: Point = [x, bottomOf(daemon)];
  if (x > disk.left - 16 && x < rightOf(disk) + 16)
    return [start, [clamp(x, disk.left + 4, rightOf(disk) - 4), disk.top + 5]];

  return [start, [x, middleOf(disk)], [x < disk.left ? disk.left : rightOf(disk), middleOf(disk)]];
}

/** SBD: each node's daemon between its watchdog and the shared disk, the disk's slots, and the wait for msgwait. */
export function Watchdogs() {
  const { view, layout } = useDrawing();
  const { nodes = [], disks: [disk] = [], msgwaits = [] } = view.roles.sbd ?? {};
  // One name serves all watchdogs. It stands at the one that matters.
  const named =
    nodes.find(({ watchdog, resetAt }) => watchdog?.until !== undefined || resetAt !== undefined) ??
    nodes.find(({ watchdog }) => watchdog);
  const box = { ...DISK, left: (layout.width - DISK.width) / 2, top: layout.floor.top + STEM };

  return (
    <>
      {disk && (
        <>
          <div style={box}>
            <Drum size={box} isCracked={false} />
          </div>
          <Slots disk={disk} box={slotsIn(box)} />
        </>
      )}
      {nodes.map((node) => {
        const card = unitOf(layout, node.machine)?.box;
        if (!card) return null;

        const places = placesOn(card, centreOf(card) < layout.width / 2);
        const reader = disk?.readers.find(({ machine }) => machine === node.machine);
        const msgwait = msgwaits.find(({ machine }) => machine === node.machine);
        return (
          <Fragment key={node.machine}>
            {reader && <DiskWire reader={reader} route={routeBetween(places.daemon, box)} />}
            <Daemon node={node} box={places.daemon} ring={places.ring} />
            <Watchdog node={node} centre={places.ring} isNamed={node === named} />
            {msgwait && <Msgwait msgwait={msgwait} card={card} />}
          </Fragment>
        );
      })}
    </>
  );
}

/** While it feeds the watchdog, an arrow leads there. */
function Daemon({ node: { machine, daemon, watchdog }, box, ring: [x] }: { node: SbdNodeView; box: Box; ring: Point }) {
  const t = useMessages(sbdMessages);
  const y = middleOf(box);
  const feed: Point[] =
    x < box.left
      ? [
          [box.left, y],
          [x + RING / 2, y],
        ]
      : [
          [rightOf(box), y],
          [x - RING / 2, y],
        ];

  return (
    <>
      <Wires>{watchdog && daemon === 'feeding' && <Wire points={feed} tone="good" end="arrow" />}</Wires>
      <p className="sbd-daemon" role="img" aria-label={t.daemon[daemon](machine)} data-state={daemon} style={box}>
        {daemon === 'hanging' && <Glyph name="frost" />}
        {daemon === 'withholding' && <Glyph name="cross" />}
        {daemon !== 'stopped' && 'sbd'}
      </p>
    </>
  );
}

interface WatchdogProps {
  readonly node: SbdNodeView;
  readonly centre: Point;
  readonly isNamed: boolean;
}

function Watchdog({ node: { machine, watchdog, resetAt }, centre, isNamed }: WatchdogProps) {
  const t = useMessages(sbdMessages);
  const now = useNow();
  const place = { centre, size: RING };
  const name = isNamed && <span className="sbd-name">{t.watchdog}</span>;

  if (resetAt !== undefined)
    return (
      <Ring {...place} state="reset" share={1} label={t.wasReset(machine)}>
        <Glyph name="reset" />
        {name}
      </Ring>
    );
  if (!watchdog) return null;

  const { timeoutMs, until, fedAt = now } = watchdog;
  const isFed = until === undefined;
  const left = isFed ? timeoutMs - ((now - fedAt) % ROUND_MS) : Math.max(0, until - now);
  const label = isFed ? t.fed(machine, timeoutMs / 1000) : t.unfed(machine);
  return (
    <Ring {...place} state={isFed ? 'fed' : 'unfed'} share={left / timeoutMs} label={label}>
      <strong>{seconds(left)}</strong>
      {name}
    </Ring>
  );
}

function Msgwait({ msgwait: { machine, target, since, until }, card }: { msgwait: MsgwaitView; card: Box }) {
  const t = useMessages(sbdMessages);
  const left = Math.max(0, until - useNow());
  const centre: Point = [rightOf(card) - RING / 2, card.top - 14];

  return (
    <Ring centre={centre} size={RING} state="msgwait" share={left / (until - since)} label={t.msgwait(machine, target)}>
      <strong>{seconds(left)}</strong>
    </Ring>
  );
}
