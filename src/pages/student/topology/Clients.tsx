import type { ClientView } from '../../../views/cluster-view';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import type { Row } from './arrange';
import { clientText } from './client-text';
import { SIDE, useDrawing } from './drawing';
import { Glyph } from './Glyph';
import { type Point, Wire, Wires } from './mechanism/Wire';
import { topologyMessages } from './messages';

/** Further virtual IPs are in the list. */
const SHOWN_MAX = 2;

/** The virtual IPs that are drawn. Those that are down come first. */
export const shownClients = (clients: readonly ClientView[]): readonly ClientView[] =>
  clients.length <= SHOWN_MAX
    ? clients
    : clients.toSorted((a, b) => Number(a.servedBy !== null) - Number(b.servedBy !== null)).slice(0, SHOWN_MAX);

/** What a client outside the cluster experiences, with a wire to each card of `row` that has its address. */
export function Clients({ row }: { row: Row }) {
  const t = useMessages(topologyMessages).client;
  const language = useSettings((settings) => settings.language);
  const { view } = useDrawing();
  const clients = shownClients(view.clients);
  if (clients.length === 0) return null;
  return (
    <>
      {clients.map((client) => {
        const { target, mark, status, reason, note } = clientText(client, view, language);
        return (
          <p
            key={client.address}
            className={mark === 'check' ? 'client' : 'client is-down'}
            title={[t.about(client.client), reason].filter(Boolean).join('\n')}
          >
            <span className="client-name">
              <Glyph name="client" /> {t.name}
            </span>
            <code>{target}</code>
            <strong>
              <Glyph name={mark} /> {status}
            </strong>
            <span className="client-outage">{note}</span>
          </p>
        );
      })}
      <Requests row={row} clients={clients} />
    </>
  );
}

/** The client's requests, on their way to whoever has the address. If nobody has, they end in the network. */
function Requests({ row, clients }: { row: Row; clients: readonly ClientView[] }) {
  const { column, isWide, cardTop } = useDrawing();
  const start: Point[] = [
    [SIDE.width / 2, SIDE.top + 8],
    [SIDE.width / 2, 9],
  ];
  const routeTo = (at: number): Point[] => {
    const x = isWide ? SIDE.width + SIDE.gap + at * column + SIDE.inset : (at + 0.5) * column;
    return isWide
      ? [...start, [x, 9], [x, cardTop]]
      : [
          [x, 0],
          [x, 18],
        ];
  };
  const nowhere: Point[] = isWide ? [...start, [SIDE.width + SIDE.gap, 9]] : routeTo((row.columns.length - 1) / 2);
  const refused = { tone: 'bad', end: 'cross', isDashed: true, hasTraffic: isWide } as const;
  return (
    <div className="client-wires">
      <Wires>
        {clients.every(({ holders }) => holders.length === 0) && <Wire points={nowhere} {...refused} />}
        {row.columns.map(({ machine: { name } }, at) => {
          const here = clients.filter(({ holders }) => holders.includes(name));
          if (here.length === 0) return null;
          if (here.every(({ servedBy }) => servedBy === null))
            return <Wire key={name} points={routeTo(at)} {...refused} />;
          const tone = here.some(({ holders }) => holders.length > 1) ? 'bad' : 'good';
          return <Wire key={name} points={routeTo(at)} tone={tone} end="arrow" hasTraffic={isWide} />;
        })}
      </Wires>
    </div>
  );
}
