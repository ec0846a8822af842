import type { RingView } from '../../../../views/mechanism-view';
import { useMessages } from '../../../messages';
import { columnOf, type Row } from '../arrange';
import { useDrawing } from '../drawing';
import { arcPoint } from '../links';
import { mechanismMessages } from './messages';
import { reducedMotion, useNow } from './StageClock';

/** The real token is far too fast to see. */
const HOP_MS = 1000;
/** The share of a hop at which the token rests, or is lost. It is clear of the link's handle. */
const REST = 0.3;

interface TokenProps {
  readonly ring: RingView;
  readonly row: Row;
  /** Whether there is an arc between two columns. */
  readonly hasArc: (from: number, to: number) => boolean;
}

/** A ring's token, on its way from member to member, or stopped on the hop that it could not pass. */
export function Token({ ring: { members, lostAt }, row, hasArc }: TokenProps) {
  const t = useMessages(mechanismMessages);
  const { column, isRoomy } = useDrawing();
  const now = useNow();
  const hops = (lostAt || reducedMotion.matches ? 0 : now / HOP_MS) + REST;
  const memberAt = (at: number) => members[Math.floor(at) % members.length] ?? '';
  const from = columnOf(row, lostAt?.from ?? memberAt(hops));
  const to = columnOf(row, lostAt?.to ?? memberAt(hops + 1));
  if (from < 0 || members.length < 2) return null;
  // On a long arc it rests further on, past the handles of the short ones.
  const share = (hops % 1) ** (Math.abs(to - from) > 1 ? 0.75 : 1);
  const [x, y] = hasArc(from, to) ? arcPoint(from, to, share, column) : [(from + 0.5) * column, 8];
  return (
    <span className={lostAt ? 'token is-lost' : 'token'} style={{ translate: `${x}px ${y}px` }} aria-hidden="true">
      {isRoomy && (lostAt ? t.tokenLost : t.token)}
    </span>
  );
}
