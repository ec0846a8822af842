import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { bottomOf, centreOf } from '../layout/geometry';
import { unitOf } from '../layout/layout';
import { mechanismMessages } from '../mechanism/messages';

/** A smaller machine has only the star, on its corner. */
const NAMED_FROM = { width: 110, height: 56 } as const;

/** A star on the node whose side wins an even split. Its upper edge is left to its timers. */
export function TieBreakers() {
  const t = useMessages(mechanismMessages);
  const { view, scene, layout } = useDrawing();

  return view.mechanism.voting?.tieBreakers.map((name) => {
    const box = unitOf(layout, name)?.box;
    if (!box) return null;

    const isNamed = !scene.isDetailed && box.width >= NAMED_FROM.width && box.height >= NAMED_FROM.height;
    const place = isNamed ? { left: centreOf(box), top: bottomOf(box) } : { left: box.left + 2, top: box.top };
    const label = t.breaksTies(name);
    return (
      <span key={name} className="tie-breaker" role="img" aria-label={label} title={label} style={place}>
        <Glyph name="star" />
        {isNamed && t.tieBreaker}
      </span>
    );
  });
}
