import type { ClientView } from '../../../engine/views/view';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { over, type Row } from './arrange';
import { clientText } from './client-text';
import { useDrawing } from './drawing';
import { Glyph } from './Glyph';
import { topologyMessages } from './messages';

/** Further virtual IPs are in the list. */
const SHOWN_MAX = 2;

/** The virtual IPs that are drawn. Those that are down come first. */
export const shownClients = (clients: readonly ClientView[]): readonly ClientView[] =>
  clients.length <= SHOWN_MAX
    ? clients
    : clients.toSorted((a, b) => Number(a.servedBy !== null) - Number(b.servedBy !== null)).slice(0, SHOWN_MAX);

/** What a client outside the cluster experiences, with an arrow to each card of `row` that answers it. */
export function Clients({ row }: { row: Row }) {
  const t = useMessages(topologyMessages).client;
  const language = useSettings((settings) => settings.language);
  const { view } = useDrawing();
  const clients = shownClients(view.clients);
  if (clients.length === 0) return null;
  return (
    <>
      {clients.map((client) => {
        const { target, isWell, status, reason, outage } = clientText(client, view.clock.now, language);
        return (
          <p
            key={client.address}
            className={isWell ? 'client' : 'client is-down'}
            title={[t.about(client.client), reason].filter(Boolean).join('\n')}
          >
            <span className="client-name">
              <Glyph name="client" /> {t.name}
            </span>
            <code>{target}</code>
            <strong>
              <Glyph name={isWell ? 'check' : 'cross'} /> {status}
            </strong>
            <span className="client-outage">{outage}</span>
          </p>
        );
      })}
      <div className="client-arrows" aria-hidden="true">
        {row.columns.map(({ machine: { name } }, at) => {
          const here = clients.filter(({ servedBy, holders }) => servedBy !== null && holders.includes(name));
          const tone = here.some(({ holders }) => holders.length > 1) ? 'is-bad' : 'is-good';
          return here.length > 0 && <span key={name} className={tone} style={over({ from: at, to: at })} />;
        })}
      </div>
    </>
  );
}
