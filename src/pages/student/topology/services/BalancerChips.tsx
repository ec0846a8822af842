import type { MachineView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { DETAIL } from '../room/detail';
import { balancerMessages } from './balancer-messages';
import './services.css';

/** A machine's part in a load balancer: its HAProxy, or that it is a backend. */
export default function BalancerChips({ machine: { name, site } }: { machine: MachineView }) {
  const t = useMessages(balancerMessages);
  const { view, scene } = useDrawing();
  const { proxies } = view.roles;

  // In a cluster, a resource stands for the server.
  const proxy = site ? undefined : proxies.find(({ machine }) => machine === name);
  const backend = site
    ? undefined
    : proxies.flatMap(({ backends }) => backends).find(({ machine }) => machine === name);
  const servers = scene.clients.flatMap(({ targets, isServed }) => (isServed ? targets : []));
  const isUsed = proxies.some(
    ({ machine, backends }) =>
      servers.includes(machine) && backends.some((each) => each.machine === name && each.isUp && !each.isSpare),
  );

  return (
    <>
      {proxy && (
        <Server
          name="HAProxy"
          label={t.proxy(proxy.isRunning)}
          isRunning={proxy.isRunning}
          isUsed={servers.includes(name)}
        />
      )}
      {backend && (
        <Server
          name={t.backend}
          label={t.listens(backend.isListening)}
          isRunning={backend.isListening}
          isUsed={isUsed}
        />
      )}
    </>
  );
}

interface ServerProps {
  readonly name: string;
  readonly label: string;
  readonly isRunning: boolean;
  /** Requests pass through it. */
  readonly isUsed: boolean;
}

function Server({ name, label, isRunning, isUsed }: ServerProps) {
  const state = isRunning ? (isUsed ? 'used' : 'idle') : 'stopped';

  return (
    <p
      className="server-chip"
      role="img"
      aria-label={label}
      title={label}
      data-state={state}
      data-detail={DETAIL.namedResource}
    >
      {name}
    </p>
  );
}
