import type { Timer } from '../../../../views/timer-view';
import type { BallotView } from '../../../../views/voting-view';
import { useMessages } from '../../../messages';
import { classes, useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { Expiry, useSecondsLeft } from '../mechanism/Expiry';
import { topologyMessages } from '../messages';
import { votingMessages } from './messages';
import type { SiteTicket } from './tickets';
import './sites.css';

/** A ticket at the site that holds it. It is hollow if the site doesn't, or no longer uses it. */
export function Ticket({ site, ticket: { name, isGranted, ballot } }: { site: string; ticket: SiteTicket }) {
  const t = useMessages(votingMessages);
  const { holdsTicket } = useMessages(topologyMessages).topology;
  const { view } = useDrawing();
  const isTwice = view.health.violations.some(({ what }) => what === name);

  return (
    <span
      className={classes('ticket', isTwice && 'is-twice', !isGranted && 'is-hollow')}
      data-slide={isGranted ? `ticket ${name}` : undefined}
      data-place={site}
      title={isGranted ? holdsTicket(name) : t.lacksTicket(name)}
    >
      {ballot?.expiry ? <Lease timer={ballot.expiry} /> : <Glyph name="ticket" />}
      <span>{name}</span>
      {!isGranted && <span className="spoken">{t.lacksTicket(name)}</span>}
    </span>
  );
}

function Lease({ timer }: { timer: Timer }) {
  const t = useMessages(votingMessages);
  const seconds = useSecondsLeft(timer);

  return (
    <span className="ticket-lease" role="timer" aria-label={t.expiresIn(seconds)}>
      <Expiry timer={timer} />
      {seconds}
    </span>
  );
}

/** The members that back a site, filling towards the line at which it has a majority. */
export function TicketVotes({ ballot: { ticket, votes, voters } }: { ballot: BallotView }) {
  const t = useMessages(votingMessages);
  const needed = Math.floor(voters / 2) + 1;
  const expiring = votes.filter(({ expiry }) => expiry).length;
  const label = t.ticketVotes(ticket, votes.length, needed, expiring);

  return (
    <span className="votes is-for-ticket" role="img" aria-label={label} title={label}>
      {Array.from({ length: voters }, (_, at) => at + 1).map((place) => {
        const vote = votes[place - 1];
        return (
          <i
            key={place}
            className={classes(vote && 'is-cast', vote?.expiry && 'is-expiring', place === needed && 'is-quorum')}
          >
            {vote?.expiry && <Expiry timer={vote.expiry} />}
          </i>
        );
      })}
    </span>
  );
}
