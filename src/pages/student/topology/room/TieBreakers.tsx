import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { bottomOf, centreOf } from '../layout/geometry';
import { unitOf } from '../layout/layout';
import { mechanismMessages } from '../mechanism/messages';

/** A narrower machine has only the star. */
const NAMED_FROM = 110;
/** In a column, the link between two machines meets the middle of their edges. */
const COLUMN_SHIFT = 0.22;

/** A star on the node whose side wins an even split. */
export function TieBreakers() {
  const t = useMessages(mechanismMessages);
  const { view, layout } = useDrawing();

  return view.mechanism.voting?.tieBreakers.map((name) => {
    const box = unitOf(layout, name)?.box;
    if (!box) return null;

    const place = layout.isRow
      ? { left: centreOf(box), top: bottomOf(box) }
      : { left: centreOf(box) + COLUMN_SHIFT * box.width, top: box.top };
    return (
      <span
        key={name}
        className="tie-breaker"
        role="img"
        aria-label={t.breaksTies(name)}
        title={t.breaksTies(name)}
        style={place}
      >
        <Glyph name="star" />
        {box.width >= NAMED_FROM && t.tieBreaker}
      </span>
    );
  });
}
