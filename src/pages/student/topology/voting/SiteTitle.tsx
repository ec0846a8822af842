import { useMessages } from '../../../messages';
import { siteName } from '../../../shared/state/cluster';
import { classes, useDrawing } from '../drawing';
import type { Box } from '../layout/geometry';
import { hasLongName, hasTwoLines } from '../layout/site-map';
import { topologyMessages } from '../messages';
import { votingMessages } from './messages';
import { Ticket, TicketVotes } from './Ticket';
import { ticketsAt } from './tickets';
import './sites.css';

const VOTES_NAMED_FROM = 190;

/** A cluster's name, with its role, its tickets and the votes for them. */
export default function SiteTitle({ site, ground }: { site: string; ground: Box }) {
  const t = useMessages(votingMessages);
  const { noTicket } = useMessages(topologyMessages).topology;
  const { view, scene, layout } = useDrawing();
  const role = view.mechanism.voting?.siteRoles.find((each) => each.site === site)?.role;
  const tickets = ticketsAt(view, site);
  const shown = tickets.filter(({ isGranted, ballot }) => isGranted || ballot?.expiry);

  // There is room for the votes of one ticket. Those that are changing matter most.
  const ballots = tickets.flatMap(({ ballot }) => ballot ?? []);
  const drawn = ballots.find(({ expiry }) => expiry) ?? ballots.find(({ votes }) => votes.length > 0) ?? ballots[0];
  const others = ballots.filter((ballot) => ballot !== drawn);

  const { left, top, width } = ground;
  const isLarge = layout.grounds?.has(site);
  return (
    <div
      className={classes(
        'site-title',
        isLarge && 'is-large',
        isLarge && hasTwoLines(ground) && 'has-two-lines',
        isLarge && hasLongName(scene, width) && 'has-long-name',
      )}
      data-site={siteName(site)}
      style={{ left, top, width }}
    >
      <div className="site-name">
        <strong title={siteName(site)}>{siteName(site)}</strong>
        {drawn && (others.length > 0 || (isLarge && width >= VOTES_NAMED_FROM)) && (
          <small aria-hidden="true">{others.length > 0 ? drawn.ticket : t.votes}</small>
        )}
        {drawn && <TicketVotes ballot={drawn} />}
        {others.map((ballot) => (
          <span key={ballot.ticket} className="spoken">
            <TicketVotes ballot={ballot} />
          </span>
        ))}
      </div>
      <div className="site-rights">
        {role && (
          <span className="site-role" data-role={role}>
            {t.role[role]}
          </span>
        )}
        {shown.map((ticket) => (
          <Ticket key={ticket.name} site={site} ticket={ticket} />
        ))}
        {scene.isDetailed && tickets.length > 0 && shown.length === 0 && <span className="site-note">{noTicket}</span>}
      </div>
    </div>
  );
}
