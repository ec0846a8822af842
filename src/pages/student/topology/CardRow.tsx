import type { MachineView } from '../../../views/cluster-view';
import { useMessages } from '../../messages';
import { siteName } from '../../shared/state/cluster';
import { isInSplitBrain } from '../../shared/state/health';
import { type Frame, over, type Row } from './arrange';
import { Control } from './Control';
import { classes, NARROW, useDrawing } from './drawing';
import { Glyph } from './Glyph';
import { LinkArcs } from './LinkArcs';
import { cutOffFrom, linksIn } from './links';
import { MachineCard } from './MachineCard';
import { mechanismMessages } from './mechanism/messages';
import { Votes } from './mechanism/Votes';
import { topologyMessages } from './messages';

const VOTE_WIDTH = 15;

interface CardRowProps {
  readonly row: Row;
  /** The height that each card reserves for resources. */
  readonly room: number;
  readonly hasTitles: boolean;
  /** All machines that are in use, in any row. */
  readonly drawn: readonly MachineView[];
}

/** A row of cards, inside the outlines of their partitions and above their links. */
export function CardRow({ row, room, hasTitles, drawn }: CardRowProps) {
  const { view } = useDrawing();
  const links = linksIn(view, row);
  // Neither an arc nor the outlines of two partitions tell whether the machine can reach these.
  const withoutLinkTo = ({ name, site, cluster }: MachineView) =>
    drawn.filter((other) => {
      const isApart = site !== undefined && site === other.site && !cluster?.members.includes(other.name);
      return !isApart && !links.some(({ from, to }) => [from, to].includes(name) && [from, to].includes(other.name));
    });
  return (
    <>
      <div className={classes('card-row', row.sites.some(({ site }) => site !== '') && 'has-cluster')}>
        {hasTitles && row.sites.map((span) => <SiteTitle key={span.site} span={span} />)}
        {row.frames.map((frame) => (
          <PartitionFrame key={frame.from} frame={frame} />
        ))}
        {row.columns.map((column, at) => (
          <div key={column.machine.name} className="card-cell" style={over({ from: at, to: at })}>
            <MachineCard
              column={column}
              room={room}
              cutOff={cutOffFrom(view, column.machine, withoutLinkTo(column.machine))}
            />
          </div>
        ))}
      </div>
      <LinkArcs row={row} links={links} />
    </>
  );
}

/** A cluster's name and tickets. */
function SiteTitle({ span }: { span: Row['sites'][number] }) {
  const t = useMessages(topologyMessages).topology;
  const { view } = useDrawing();
  const tickets = view.sites.find(({ site }) => site === span.site)?.tickets ?? [];
  const granted = tickets.filter(({ isGranted }) => isGranted);
  return (
    <p className="site-title" style={over(span)}>
      <strong>{siteName(span.site)}</strong>
      {granted.map(({ name }) => (
        <span
          key={name}
          className={classes('ticket', view.health.violations.some(({ what }) => what === name) && 'is-twice')}
          data-slide={`ticket ${name}`}
          data-place={span.site}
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

function PartitionFrame({ frame }: { frame: Frame }) {
  const t = useMessages(topologyMessages).topology;
  const { view, actions, column, isWide, isRoomy } = useDrawing();
  const { lastCount } = useMessages(mechanismMessages);
  const { belief, members } = frame.partition;
  const isSplit = isInSplitBrain(view, frame.partition);
  const word = isSplit ? t.splitBrain : belief.quorate ? t.quorate : t.inquorate;
  const full = `${word} · ${t.votes(belief.votes, belief.expectedVotes)}`;
  const width = isWide && isRoomy ? column : (frame.to - frame.from + 1) * column;
  const text = width < NARROW + 12 ? `${word} ${belief.votes}/${belief.expectedVotes}` : full;
  // The votes are counted again only when a new membership has formed.
  const isStale = view.mechanism.waits.some(
    ({ kind, machine }) =>
      ['token', 'consensus', 'qdevice'].includes(kind) && members.some(({ name }) => name === machine),
  );
  return (
    <div
      className={classes('hull', isSplit ? 'is-split' : !belief.quorate ? 'is-blocked' : isStale && 'is-stale')}
      style={over(frame)}
    >
      {!frame.isContinued && width > NARROW + 12 + VOTE_WIDTH * belief.expectedVotes && <Votes belief={belief} />}
      <Control
        className="hull-votes"
        title={`${members.map(({ name }) => name).join(', ')}: ${full}`}
        onClick={actions.explainQuorum}
      >
        {frame.isContinued ? t.samePartition(members[0]?.name ?? '') : text}
      </Control>
      {isStale && width > 2.1 * NARROW && <small>{lastCount}</small>}
    </div>
  );
}
