/** The hypervisor's virtual switches, with the interfaces that are plugged into them. */

import { entryOf } from '../../kernel/records';
import { inPrefix } from '../../network/addresses';
import { subnetUser } from '../../programs/virt/hypervisor/libvirt/network';
import type { Machine } from '../../world/machine';
import type { Network, Nic } from '../../world/network';
import { type DiagramContext, namesOf } from './context';
import { cellsOf, type DiagramRow, type Mark, marks } from './diagram';

const nicsOn = (machine: Machine, name: string) => machine.network.nics.filter(({ network }) => network === name);

export function networkRows(context: DiagramContext, host: Machine): DiagramRow[] {
  const { world, machines, t } = context;
  const wanted = machines.flatMap(({ network }) => network.nics).flatMap(({ network }) => network ?? []);
  return [...new Set([...Object.keys(world.networks), ...wanted])].map((name) => ({
    id: `network ${name}`,
    kind: 'network',
    depth: 0,
    label: t.hypervisor.network,
    name,
    notes: networkNotes(context, host, entryOf(world.networks, name)),
    cells: cellsOf(machines, (guest) => plugMarks(context, host, guest, name)),
  }));
}

function networkNotes(
  { world, t: { hypervisor: t } }: DiagramContext,
  host: Machine,
  network: Network | undefined,
): Mark[] {
  if (!network) return [{ id: 'state', tone: 'bad', text: t.undefined }];
  const { active, bridge, address, forward, dhcp, autostart, definitions } = network;
  const features = [forward === 'nat' && 'NAT', dhcp && 'DHCP'].filter(Boolean).join(' · ');
  const rival = !active && subnetUser(world, host, network);
  return marks(
    !active && { id: 'state', tone: 'bad', text: t.inactive },
    rival && { id: 'subnet', tone: 'bad', text: t.subnetInUse(rival.name), isDiagnostic: true },
    autostart
      ? { id: 'start', tone: 'plain', text: t.autostart }
      : {
          id: 'start',
          tone: 'warn',
          text: definitions?.config === null ? t.transient : t.noAutostart,
          isDiagnostic: true,
        },
    { id: 'bridge', tone: 'plain', code: address ? `${bridge} ${address}` : bridge, text: features },
  );
}

function plugMarks(context: DiagramContext, host: Machine, guest: Machine, name: string): Mark[] {
  const t = context.t.hypervisor;
  const nics = nicsOn(guest, name);
  const defined = guest.domain?.config ? guest.domain.hardware.nics.filter(({ network }) => network === name) : nics;
  if (nics.length === 0 && defined.length === 0) return [{ id: 'none', tone: 'absent', text: t.noNic }];

  const difference = defined === nics ? 0 : defined.length - nics.filter(({ dummy }) => !dummy).length;
  return marks(
    ...nics.flatMap((nic) => nicMarks(context, host, guest, nic, entryOf(context.world.networks, name))),
    difference !== 0 && {
      id: 'pending',
      tone: 'warn',
      text: difference > 0 ? t.nextStart : t.liveOnly,
      isDiagnostic: true,
    },
  );
}

function nicMarks(context: DiagramContext, host: Machine, guest: Machine, nic: Nic, network?: Network): Mark[] {
  const t = context.t.hypervisor;
  const state = (tone: Mark['tone'], text?: string) => [{ id: nic.name, tone, code: nic.name, text }];
  if (!nic.plugged) return state('bad', t.unplugged);
  if (guest.power !== 'running') return state('absent');
  if (!network?.active) return state('bad', t.noCarrier);
  if (!nic.up) return state('warn', t.down);
  if (nic.port) return state('plain', t.portOf(nic.port.master));

  const addresses = nic.addresses.filter(({ address }) => !address.includes(':'));
  if (addresses.length === 0) return state('absent', t.noAddress);

  const [bridge, length] = network.address?.split('/') ?? [];
  // A virtual IP may have any prefix, as long as another address gives the route.
  const lacksPrefix = length !== undefined && !addresses.some(({ prefix }) => prefix === Number(length));
  return addresses.flatMap(({ address, prefix, origin }) => {
    const hasIt = (other: Machine) =>
      nicsOn(other, network.name).some((each) => each.addresses.some((own) => own.address === address));
    const rivals = [
      ...(address === bridge ? [host] : []),
      ...context.machines.filter((each) => each !== guest && hasIt(each)),
    ];
    const isOutside = bridge !== undefined && !inPrefix(address, bridge, Number(length));
    const id = `${nic.name} ${origin === 'dynamic' ? origin : address}`;
    return marks(
      { id, tone: 'plain', code: `${address}/${prefix}`, text: origin === 'dynamic' ? `${nic.name} · DHCP` : nic.name },
      rivals.length > 0 && { id: `${id} twice`, tone: 'bad', text: t.duplicate(namesOf(rivals)), isDiagnostic: true },
      isOutside && { id: `${id} outside`, tone: 'warn', text: t.otherSubnet, isDiagnostic: true },
      !isOutside &&
        lacksPrefix && { id: `${id} prefix`, tone: 'warn', text: t.otherPrefix(length), isDiagnostic: true },
    );
  });
}
