import { useMessages } from '../../../messages';
import type { Partition } from '../../../shared/state/cluster';
import { classes, useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { DETAIL } from '../room/detail';
import { Expiry } from './Expiry';
import { mechanismMessages } from './messages';
import { voteSlotsOf } from './vote-slots';

/** Beyond this, the numbers beside it are easier to read. */
const VOTES_MAX = 12;

/** A partition's votes, filling towards the line at which it has quorum. */
export function Votes({ partition }: { partition: Partition }) {
  const t = useMessages(mechanismMessages);
  const { view, scene } = useDrawing();
  const { votes, expectedVotes, quorum, deviceVotes = 0, droppedVotes = 0 } = partition.belief;
  if (expectedVotes + droppedVotes > VOTES_MAX)
    return scene.isDetailed ? null : <span aria-hidden="true">{`${votes}/${expectedVotes}`}</span>;

  const slots = voteSlotsOf(view, partition);
  const isExpiring = slots.some(({ kind, timer }) => kind === 'device' && timer);
  const label = [t.needed(quorum, deviceVotes), ...(isExpiring ? [t.deviceVoteExpires] : [])].join(' ');
  return (
    <span className="votes" data-detail={DETAIL.aside} role="img" aria-label={label} title={label}>
      {slots.map(({ kind, isQuorum, timer }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a slot is its place
        <i key={at} className={classes(`is-${kind}`, isQuorum && 'is-quorum', timer && 'is-expiring')}>
          {timer && <Expiry timer={timer} />}
          {kind === 'tie' && <Glyph name="star" />}
          {kind === 'dropped' && <Glyph name="cross" />}
        </i>
      ))}
    </span>
  );
}
