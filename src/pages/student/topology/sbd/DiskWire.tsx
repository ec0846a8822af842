import type { SbdDiskView } from '../../../../views/sbd-view';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { lengthOf, type Point, pointAlong, roundedPath } from '../layout/geometry';
import { sbdMessages } from './messages';

/** How far before the disk a lost wire has its cross. */
const CROSS_BEFORE = 36;

interface DiskWireProps {
  readonly reader: SbdDiskView['readers'][number];
  /** From the node to the disk. */
  readonly route: readonly Point[];
}

/** A node's way to its slot: violet while it has a message under way, and dotted with a cross once it is lost. */
export function DiskWire({ reader: { machine, state }, route }: DiskWireProps) {
  const t = useMessages(sbdMessages);
  const { sbd } = useDrawing().view.roles;
  const isSending = state === 'up' && sbd?.msgwaits.some((each) => each.machine === machine);
  const isLost = state === 'lost';

  return (
    <svg
      className="wires sbd-wire"
      data-reader={machine}
      data-state={isSending ? 'sending' : state}
      role="img"
      aria-hidden={!isLost}
      aria-label={isLost ? t.lostDisk(machine) : undefined}
    >
      <path d={roundedPath(route)} />
      {isLost && (
        <g transform={`translate(${pointAlong(route, Math.max(0.5, 1 - CROSS_BEFORE / lengthOf(route)))})`}>
          <circle r={10} />
          <path d="M-4 -4l8 8m0 -8l-8 8" />
        </g>
      )}
    </svg>
  );
}
