import type { PublicView } from '../../../../engine/view';
import { useMessages } from '../../../messages';
import type { Partition } from '../../../shared/state/cluster';
import { isInSplitBrain } from '../../../shared/state/health';
import { Control } from '../Control';
import { useDrawing } from '../drawing';
import { beginsIsland, HEADING } from '../layout/arrangement';
import { type Box, grown, spanning } from '../layout/geometry';
import { islandsOf } from '../layout/islands';
import { unitsIn } from '../layout/layout';
import { mechanismMessages } from '../mechanism/messages';
import { Votes } from '../mechanism/Votes';
import { topologyMessages } from '../messages';
import { partitionsIn } from '../scene/sides';
import { DETAIL } from './detail';
import { Fitted } from './Fitted';
import { roomMessages } from './messages';

const MARGIN = 7;
/** A network's name may stand at the end of the votes' line. */
const LABEL_ROOM = 36;

export function lookOf(view: PublicView, partition: Partition): string {
  if (isInSplitBrain(view, partition)) return 'is-split';
  if (!partition.belief.quorate) return 'is-blocked';

  // The votes are counted again only when a new membership has formed.
  const isStale = view.mechanism.waits.some(
    ({ kind, machine }) =>
      ['token', 'consensus', 'qdevice'].includes(kind) && partition.members.some(({ name }) => name === machine),
  );
  return isStale ? 'is-stale' : 'is-quorate';
}

/** The ground under each partition. The overview has it only once the cluster has split. */
export function Islands() {
  const { view, scene, layout } = useDrawing();
  const sections = scene.sections.filter(
    ({ equipment }) => scene.isDetailed || (scene.hasVotes && partitionsIn(equipment).length > 1),
  );

  return sections
    .flatMap((section) => islandsOf(unitsIn(layout, section)))
    .map(({ partition, first, last }) => (
      <div
        key={first.key}
        className={`hull ${lookOf(view, partition)}`}
        data-side={partitionsIn(layout.units).length > 1 ? scene.sides.get(first.key) : undefined}
        style={grown(
          spanning(first.box, last.box),
          MARGIN,
          Math.min(scene.isDetailed ? 3 : MARGIN, first.box.height / 10),
        )}
      />
    ));
}

/** Each partition's votes, above its first member. In a column, the first partition's stay at the top. */
export function IslandVotes() {
  const { scene, layout } = useDrawing();

  return scene.sections.flatMap((section) => {
    const units = unitsIn(layout, section);
    const islands = islandsOf(units).filter(
      ({ isContinued, first }) => !isContinued || beginsIsland(section, units.indexOf(first)),
    );
    return islands.map(({ partition, first, isContinued }, at) => {
      const { box } = (at === 0 && !layout.isRow && units[0]) || first;
      const top = box.top - HEADING - (scene.isDetailed ? 2 : MARGIN);
      const width = box.width - (scene.hasLabels && !layout.isRow ? LABEL_ROOM : 0);
      const side = islands.length > 1 ? scene.sides.get(first.key) : undefined;
      const Label = isContinued ? SamePartition : PartitionVotes;
      return <Label key={first.key} partition={partition} side={side} box={{ ...box, top, width, height: HEADING }} />;
    });
  });
}

interface LabelProps {
  readonly partition: Partition;
  readonly side?: string;
  readonly box: Box;
}

/** Another partition stands between these members and their votes, and only the colour would join them. */
function SamePartition({ partition, side, box }: LabelProps) {
  const t = useMessages(roomMessages);
  const { view } = useDrawing();

  return (
    <div className={`hull-label ${lookOf(view, partition)}`} data-side={side} style={box}>
      <Fitted size={box}>
        <b>{t.samePartition(partition.members[0]?.name ?? '')}</b>
      </Fitted>
    </div>
  );
}

function PartitionVotes({ partition, side, box }: LabelProps) {
  const t = useMessages(topologyMessages).topology;
  const { needed } = useMessages(roomMessages);
  const { lastCount } = useMessages(mechanismMessages);
  const { view, scene, layout, actions } = useDrawing();
  const { belief, members } = partition;

  const look = lookOf(view, partition);
  const verdict = belief.quorate ? t.quorate : t.inquorate;
  const count = t.votes(belief.votes, belief.expectedVotes);
  const decidesPromotion = view.mechanism.placement?.parts.includes('promoted');
  const isShort = look !== 'is-stale' && 2 * belief.votes <= belief.expectedVotes;
  return (
    <div className={`hull-label ${look}`} data-side={side} style={box}>
      <Fitted size={box}>
        <Control
          className="hull-votes"
          title={`${members.map(({ name }) => name).join(', ')}: ${count}`}
          onClick={actions.explainQuorum}
        >
          <Votes partition={partition} />
          <span className={layout.isRow && !scene.isDetailed && !decidesPromotion ? 'spoken' : undefined}>
            {verdict}
            <span className={scene.isDetailed ? undefined : 'spoken'}> · {count}</span>
          </span>
        </Control>
        {scene.isDetailed && isShort && <small data-detail={DETAIL.address}>{needed(belief.quorum)}</small>}
        {look === 'is-stale' && (scene.isDetailed || !layout.isRow) && (
          <small data-detail={DETAIL.address}>{lastCount}</small>
        )}
      </Fitted>
    </div>
  );
}
