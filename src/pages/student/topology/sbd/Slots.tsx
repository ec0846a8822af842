import type { SbdDiskView } from '../../../../views/sbd-view';
import { useMessages } from '../../../messages';
import { classes, useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import type { Box } from '../layout/geometry';
import { sbdMessages } from './messages';

/** A slot needs this much for a short name, and this height for an envelope above the name. */
const SLOT = { width: 46, tall: 38 } as const;

/** The slots of an SBD disk. Where they don't all fit, those with a message come first. A figure names only those. */
export function Slots({ disk, box }: { disk: SbdDiskView; box: Box }) {
  const t = useMessages(sbdMessages);
  const { scene } = useDrawing();
  const room = Math.max(1, Math.floor(box.width / SLOT.width));
  const kept = disk.slots.toSorted((a, b) => Number(!a.message) - Number(!b.message)).slice(0, room);
  const slots = kept.toSorted((a, b) => a.machine.localeCompare(b.machine));
  const unseen = disk.slots.filter((slot) => !kept.includes(slot));

  return (
    <div className={classes('sbd-slots', box.height >= SLOT.tall && 'is-tall')} style={box}>
      {slots.map(({ node, machine, message }) => (
        <p
          key={node}
          role="img"
          aria-label={t.slot(node, message)}
          data-slot={node}
          data-message={message ?? undefined}
        >
          {message && <Glyph name="envelope" />}
          {(message || !scene.focus) && <span>{machine}</span>}
        </p>
      ))}
      {unseen.length > 0 && (
        <span className="spoken">{unseen.map(({ node, message }) => t.slot(node, message)).join(' ')}</span>
      )}
    </div>
  );
}
