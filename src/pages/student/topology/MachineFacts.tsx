import type { PublicView } from '../../../engine/view';
import type { MachineView } from '../../../views/cluster-view';
import { useMessages } from '../../messages';
import type { TopologyActions } from './actions';
import { fenceText } from './fence-text';
import { isNetworkHidden, linkBetween } from './links';
import { topologyMessages } from './messages';
import { roomMessages } from './room/messages';
import { serviceMessages } from './services/messages';
import { serverText } from './services/service-text';
import './facts.css';
import { entryOf } from '../../../kernel/records';

interface FactsProps {
  readonly view: PublicView;
  readonly machine: MachineView;
  readonly actions: TopologyActions;
}

/** In words, everything that the topology draws at a machine. */
export function MachineFacts({ view, machine, actions }: FactsProps) {
  const t = useMessages(topologyMessages);
  const services = useMessages(serviceMessages);
  const room = useMessages(roomMessages);
  const { name, fence, hardware, qdevice, drbd = [] } = machine;
  const site = view.sites.find(
    (each) => each.site === machine.site || each.remotes.some((remote) => remote.machine === name),
  );
  const remote = site?.remotes.find((each) => each.machine === name);
  const fencing = site?.fencing ?? null;
  const paths = fencing === null || fencing === 'off' ? null : (entryOf(fencing, name) ?? []);
  const devices =
    paths
      ?.map(({ device, via }) => (via ? `${device} (${room.controller[via.kind]} ${via.name})` : device))
      .join(', ') ?? '';
  const fenced = fence && fenceText(fence, t);
  const facts = [
    fenced && `${fenced.who}. ${fenced.why}`,
    remote && t.topology.remote(remote.kind, remote.host),
    serverText(view, machine, services),
    fencing === 'off' && t.fence.disabled,
    paths &&
      (devices
        ? (paths.some(({ isCertain }) => isCertain) ? t.fence.can : t.fence.may)(name, devices)
        : t.fence.cannot(name)),
    qdevice && `${services.role.qnetd} (${qdevice.algorithm}): ${services.qdevice[qdevice.state]}`,
    hardware?.bmc?.hasPower === false && room.fault.bmc,
    ...(hardware?.cords ?? []).map(({ pdu, isOutletOn, isPulled }) =>
      isPulled ? room.fault.cord(pdu) : room.outlet(pdu, isOutletOn),
    ),
    ...drbd.map((copy) => `DRBD ${copy.name}: ${copy.role}, ${copy.disk}`),
  ];
  const canCut = machine.kind === 'guest' && !isNetworkHidden(view);
  const links = Object.values(canCut ? view.machines : {})
    .filter((other) => other !== machine && other.kind === 'guest')
    .map((other) => ({ other, link: linkBetween(view, machine, other) }))
    .filter(
      ({ other, link }) =>
        (machine.site !== undefined && other.site === machine.site) || link.repairs.length > 0 || link.state === 'cut',
    );
  return (
    <ul className="machine-facts">
      {facts.map((fact) => fact && <li key={fact}>{fact}</li>)}
      {machine.nics.map((nic) => (
        <li key={nic.name}>
          <code>
            {nic.name} {nic.network} {nic.addresses.join(' ') || t.topology.noAddress}
            {!nic.plugged && ` (${t.topology.unplugged})`}
          </code>
          {nic.network && !nic.kind && canCut && (
            <button type="button" className="quiet-button" onClick={() => actions.toggleCable?.(name, nic)}>
              {(nic.plugged ? t.topology.cut : t.topology.plug)(name, nic.network)}
            </button>
          )}
        </li>
      ))}
      {links.map(({ link }) => (
        <li key={link.to}>
          {t.topology.linkState(name, link.to, t.topology.link[link.state])}
          <button
            type="button"
            className="quiet-button"
            onClick={(event) => actions.toggleLink?.(link, event.shiftKey)}
          >
            {(link.repairs.length > 0 ? t.topology.healLink : t.topology.cutLink)(name, link.to)}
          </button>
        </li>
      ))}
    </ul>
  );
}
