import type { PublicView } from '../../../../engine/view';
import { useMessages } from '../../../messages';
import { type Partition, siteName } from '../../../shared/state/cluster';
import { isInSplitBrain } from '../../../shared/state/health';
import { Control } from '../Control';
import { classes, useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { type Box, bottomOf } from '../layout/geometry';
import { type Island, islandsOf } from '../layout/islands';
import type { Unit } from '../layout/layout';
import { HEADING_HEIGHT } from '../layout/stack';
import { mechanismMessages } from '../mechanism/messages';
import { Votes } from '../mechanism/Votes';
import { topologyMessages } from '../messages';
import { DETAIL } from './detail';
import { Fitted, HiddenCount } from './Fitted';
import { roomMessages } from './messages';

const MARGIN = 5;

/** The `line`th heading above a unit. */
const headingOf = ({ box }: Unit, line = 1): Box => ({
  ...box,
  top: box.top - line * HEADING_HEIGHT,
  height: HEADING_HEIGHT,
});

function around(first: Unit, last: Unit, hasHeading: boolean): Box {
  const edge = first.rack.isSpaced ? MARGIN : 2;
  const top = first.box.top - (hasHeading ? HEADING_HEIGHT : edge);
  return {
    left: first.box.left - MARGIN,
    top,
    width: first.box.width + 2 * MARGIN,
    height: bottomOf(last.box) + edge - top,
  };
}

function lookOf(view: PublicView, partition: Partition): string {
  if (isInSplitBrain(view, partition)) return 'is-split';
  if (!partition.belief.quorate) return 'is-blocked';

  // The votes are counted again only when a new membership has formed.
  const isStale = view.mechanism.waits.some(
    ({ kind, machine }) =>
      ['token', 'consensus', 'qdevice'].includes(kind) && partition.members.some(({ name }) => name === machine),
  );
  return isStale ? 'is-stale' : 'is-quorate';
}

/** The outline and the votes of each partition, and the outline of the cluster that the lab has yet to build. */
export function Islands() {
  const t = useMessages(roomMessages);
  const { layout } = useDrawing();
  const islands = islandsOf(layout.units);

  return layout.racks
    .flatMap(({ sections }) => sections)
    .map(({ kind, equipment }) => {
      const units = layout.units.filter(({ key }) => equipment.some((each) => each.key === key));
      const [top] = units;
      if (!top) return null;

      if (kind === 'cluster')
        return <Cluster key={top.key} top={top} islands={islands.filter(({ first }) => units.includes(first))} />;
      return (
        kind === 'planned' && (
          <p key={top.key} className="planned-cluster" style={around(top, units.at(-1) ?? top, true)}>
            {t.toBuild(t.nodes(units.length))}
          </p>
        )
      );
    });
}

/** In a tight rack the votes of all partitions share the line above the `top` node. */
function Cluster({ top, islands }: { top: Unit; islands: readonly Island[] }) {
  const { view, layout } = useDrawing();
  const { isSpaced } = top.rack;
  const distinct = islands.filter(
    (island) => island === islands.find(({ partition }) => partition === island.partition),
  );
  const isShared = !isSpaced && (islands.length > 1 || distinct[0]?.first !== top);
  const headings = isSpaced
    ? islands.map((island) => ({ unit: island.first, own: [island] }))
    : [{ unit: top, own: distinct }];
  return (
    <>
      {layout.hasTitles && <SiteTitle site={top.site ?? ''} box={headingOf(top, 2)} />}
      {islands.map(({ partition, first, last }) => (
        <div key={first.key} className={`hull ${lookOf(view, partition)}`} style={around(first, last, !isShared)} />
      ))}
      {headings.map(({ unit, own }) => (
        <div key={unit.key} className={classes('hull-heading', isShared && 'is-shared')} style={headingOf(unit)}>
          <Fitted size={unit.box}>
            {own.map((island) => (
              <PartitionVotes key={island.first.key} island={island} isBrief={isShared} />
            ))}
            <HiddenCount />
          </Fitted>
        </div>
      ))}
    </>
  );
}

function PartitionVotes({ island: { partition, isContinued }, isBrief }: { island: Island; isBrief: boolean }) {
  const t = useMessages(topologyMessages).topology;
  const { needed } = useMessages(roomMessages);
  const { lastCount } = useMessages(mechanismMessages);
  const { view, actions } = useDrawing();
  const { belief, members } = partition;

  const look = lookOf(view, partition);
  const names = members.map(({ name }) => name).join(', ');
  const word = look === 'is-split' ? t.splitBrain : belief.quorate ? t.quorate : t.inquorate;
  const full = `${word} · ${t.votes(belief.votes, belief.expectedVotes)}`;
  // Both sides of a split brain say the same, so their names matter more than their votes.
  const brief = (
    <>
      {word}
      <span
        data-detail={look === 'is-split' ? DETAIL.reason : undefined}
      >{` ${belief.votes}/${belief.expectedVotes}`}</span>
    </>
  );
  const text = isBrief ? brief : full;
  return (
    <p
      className={`hull-label ${look}`}
      data-detail={belief.quorate ? DETAIL.state : DETAIL.resource}
      data-counted={`${names}: ${full}`}
    >
      {isBrief && !isContinued && <small data-detail={DETAIL.role}>{names}:</small>}
      {!isContinued && !isBrief && <Votes belief={belief} />}
      <Control className="hull-votes" title={`${names}: ${full}`} onClick={actions.explainQuorum}>
        {isContinued ? `${word} · ${t.samePartition(members[0]?.name ?? '')}` : text}
      </Control>
      {look !== 'is-stale' && !isContinued && 2 * belief.votes <= belief.expectedVotes && (
        <small data-detail={DETAIL.address}>{needed(belief.quorum)}</small>
      )}
      {look === 'is-stale' && <small data-detail={DETAIL.reason}>{lastCount}</small>}
    </p>
  );
}

/** A cluster's name and tickets. */
function SiteTitle({ site, box }: { site: string; box: Box }) {
  const t = useMessages(topologyMessages).topology;
  const { view } = useDrawing();
  const tickets = view.sites.find((each) => each.site === site)?.tickets ?? [];
  const granted = tickets.filter(({ isGranted }) => isGranted);
  return (
    <p className="site-title" style={box}>
      <strong>{siteName(site)}</strong>
      {granted.map(({ name }) => (
        <span
          key={name}
          className={classes('ticket', view.health.violations.some(({ what }) => what === name) && 'is-twice')}
          data-slide={`ticket ${name}`}
          data-place={site}
          title={t.holdsTicket(name)}
        >
          <Glyph name="ticket" />
          <span>{name}</span>
        </span>
      ))}
      {tickets.length > 0 && granted.length === 0 && <span className="ticket is-absent">{t.noTicket}</span>}
    </p>
  );
}
