import type { ClientView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import { useSettings } from '../../../shared/state/settings';
import { clientMessages } from '../client-messages';
import { clientText } from '../client-text';
import { classes, useDrawing } from '../drawing';
import type { PlacedClient } from '../layout/arrangement';
import { lengthOf, partOf } from '../layout/geometry';
import { unitOf } from '../layout/layout';
import { clientRoute } from '../layout/routes';
import { Wire, Wires } from '../mechanism/Wire';
import { Parcel } from '../orders/Parcel';
import { DETAIL } from './detail';
import { Fitted } from './Fitted';
import { Person } from './Person';

/** A line that gets no answer ends this far short of its machine, in CSS px. */
const SHORTFALL = 4;

function lookOf({ isServed, isDoubtful, isOnlyPinged }: PlacedClient): string | undefined {
  if (!isServed) return 'is-down';
  if (isDoubtful) return 'is-doubtful';
  return isOnlyPinged ? 'is-only-pinged' : undefined;
}

/** The people who use the service, each with a line to the machine that answers. */
export function Clients() {
  const { layout, scene } = useDrawing();
  return layout.clients.map((client) => (
    <div key={client.key} data-side={scene.sides.get(client.targets[0] ?? '')}>
      <Person className={classes(lookOf(client), client.isBesideService && 'is-beside-service')} style={client.box} />
      {!client.isBesideService && (
        <Wires>
          {client.targets.length === 0 && <ClientLine client={client} />}
          {client.targets.map((target) => (
            <ClientLine key={target} client={client} target={target} />
          ))}
        </Wires>
      )}
      {client.probe && <Caption client={client} probe={client.probe} />}
    </div>
  ));
}

function ClientLine({ client, target }: { client: PlacedClient; target?: string }) {
  const { view, layout, scene } = useDrawing();
  const unit = unitOf(layout, target);
  const route = clientRoute(layout, scene, client, unit);
  const isDoubtful = view.roles.stalled.some(({ machine }) => machine === target) || Boolean(client.isDoubtful);

  if (!client.isServed)
    return <Wire points={partOf(route, 1 - SHORTFALL / lengthOf(route))} tone="bad" end="cross" isDashed />;
  return (
    <g data-side={scene.sides.get(target ?? '')} data-serves={target}>
      <Wire
        points={route}
        tone={isDoubtful ? 'warn' : client.isOnlyPinged ? 'plain' : 'service'}
        isDashed={isDoubtful}
      />
      {(view.orders?.customers === 'running' || view.orders?.shop) && target && (client.home ?? target) === target && (
        <Parcel route={route} server={target} />
      )}
    </g>
  );
}

function Caption({ client: { box, caption, isBesideService }, probe }: { client: PlacedClient; probe: ClientView }) {
  const t = useMessages(clientMessages);
  const language = useSettings((settings) => settings.language);
  const { view, scene } = useDrawing();
  const { target, mark, status, reason, note } = clientText(probe, view, language, scene.isDetailed);
  const name = view.clients.length > 1 ? probe.address : scene.clients.length === 1 && t.name;
  const untold = view.clients.length - scene.clients.length;

  return (
    <div
      className={classes(
        'client',
        mark !== 'check' && 'is-down',
        caption.left < box.left && 'is-before',
        isBesideService && 'is-beside-service',
      )}
      style={caption}
      title={[t.about(probe.client), target, status, reason].filter(Boolean).join('\n')}
    >
      {scene.isDetailed ? (
        <Fitted size={caption}>
          <strong>{status}</strong>
          <code data-detail={DETAIL.aside}>{target}</code>
          {note && <b data-detail={DETAIL.reason}>{note}</b>}
          {untold > 0 && probe === scene.clients.at(-1)?.probe && <span>+{untold}</span>}
        </Fitted>
      ) : (
        <>
          {isBesideService ? <p className="spoken">{name}</p> : <Fitted size={caption}>{name}</Fitted>}
          <p className="spoken">{status}</p>
          {note && <p className="spoken">{note}</p>}
        </>
      )}
    </div>
  );
}
