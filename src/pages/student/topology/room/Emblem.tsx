import type { MachineView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import { recentFencings } from '../aftermath';
import { useDrawing } from '../drawing';
import { fenceText } from '../fence-text';
import { Glyph, type GlyphName } from '../Glyph';
import { mechanismMessages } from '../mechanism/messages';
import { strayShotAt } from '../mechanism/shot-phase';
import { topologyMessages } from '../messages';
import { fencingGlyphOf } from '../sbd/fencing';
import { roomMessages } from './messages';

/** What has struck a machine: a bolt for power fencing, a circular arrow for SBD's reset, a snowflake for a freeze, and a burst for a crash. */
export function Emblem({ machine: { name, power, fence } }: { machine: MachineView }) {
  const { state } = useMessages();
  const t = useMessages(topologyMessages);
  const room = useMessages(roomMessages);
  const { stray, wasFenced } = useMessages(mechanismMessages);
  const { view, scene } = useDrawing();

  if (power === 'paused') return <Sign glyph="frost" label={state.paused} />;
  if (power === 'crashed') return <Sign glyph="burst" label={state.crashed} />;

  const shot = strayShotAt(view, name);
  if (shot) return <Sign glyph="bolt" label={stray(shot.by, shot.target)} />;

  // That figure shows the reset in the watchdog's ring.
  if (scene.focus === 'watchdog') return null;

  const glyph = fencingGlyphOf(view, name);
  const isHit = view.mechanism.shots.some(({ hit }) => hit === name);
  const isFenced = fence && !fence.hasMissed && !fence.isConfirmed && (isHit || fence.state === 'done');
  if (isFenced) return <Sign glyph={glyph} label={fenceText(fence, t).who} />;

  const wasReset = view.roles.sbd?.nodes.some((node) => node.machine === name && node.resetAt !== undefined);
  if (wasReset) return <Sign glyph="reset" label={room.wasReset} />;

  const past = recentFencings(view).find(({ target }) => target === name);
  return past && <Sign glyph={glyph} label={wasFenced(past.by)} />;
}

function Sign({ glyph, label }: { glyph: GlyphName; label: string }) {
  return (
    <span className="emblem" role="img" aria-label={label} title={label}>
      <Glyph name={glyph} />
    </span>
  );
}
