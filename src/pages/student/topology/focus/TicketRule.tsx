import { entryOf } from '../../../../kernel/records';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { centreOf, curve, grown, roundedPath, spanning } from '../layout/geometry';
import { unitOf } from '../layout/layout';
import { Wires } from '../mechanism/Wire';
import { votingMessages } from '../voting/messages';
import { Ticket } from '../voting/Ticket';
import { ticketsAt } from '../voting/tickets';
import { PolicyTag } from './PolicyTag';

const HEIGHT = 60;
const LINE_HEIGHT = 44;
const MARGIN = 8;

/** A cluster's ticket, with a line to the service that depends on it, and the policy that acts once it is lost. */
export function TicketRule() {
  const t = useMessages(votingMessages);
  const { view, layout } = useDrawing();
  const [rule] = view.mechanism.focus?.ticketRules ?? [];
  const [first] = layout.units;
  const site = first?.site ?? '';
  const ticket = ticketsAt(view, site).find(({ name }) => name === rule?.ticket);
  if (!rule || !first || !ticket) return null;

  const row = spanning(first.box, (layout.units.at(-1) ?? first).box);
  const bottom = row.top - LINE_HEIGHT;
  const host = unitOf(layout, entryOf(view.resources, rule.resource)?.places[0]?.machine);
  const x = host && centreOf(host.box);
  const bend = bottom + LINE_HEIGHT / 2;
  const above = HEIGHT + LINE_HEIGHT;

  return (
    <>
      <div
        className="site-ground is-behind"
        style={grown({ ...row, top: row.top - above, height: row.height + above }, MARGIN)}
      />
      {x !== undefined && (
        <Wires>
          <path
            className="ticket-line"
            data-granted={ticket.isGranted}
            d={roundedPath(curve([centreOf(row), bottom], [centreOf(row), bend], [x, bend], [x, row.top]))}
          />
        </Wires>
      )}
      <div className="ticket-rule is-large" style={{ ...row, top: bottom - HEIGHT, height: HEIGHT }}>
        <p>
          <Ticket site={site} ticket={ticket} />
          {!ticket.isGranted && <b>{t.ticketLost}</b>}
        </p>
        <p>
          loss-policy
          <PolicyTag policy={rule.policy} isActing={!ticket.isGranted} />
        </p>
      </div>
    </>
  );
}
