/** The sockets at a server's right edge, from the top: network ports, the BMC's port and the power supplies. */
import type { MachineView, NicView } from '../../../../views/cluster-view';
import type { Equipment } from './equipment';
import { type Box, bottomOf } from './geometry';

const PITCH = { min: 7, fair: 10, max: 22 } as const;

export interface Port {
  readonly nic: NicView;
  readonly network: string;
  readonly y: number;
}

export interface Cord {
  /** The address of its PDU; null for a virtual machine, which its hypervisor powers. */
  readonly pdu: string | null;
  readonly isOutletOn: boolean;
  readonly isPulled: boolean;
  readonly y: number;
}

export interface Panel {
  /** The height of one socket's row. */
  readonly pitch: number;
  readonly ports: readonly Port[];
  readonly bmc?: { readonly network: string; readonly y: number };
  readonly cords: readonly Cord[];
}

/** Only a physical server's cord can be pulled. A virtual machine is switched off, and fencing may start it again. */
export const cordsOf = ({ hardware, power }: MachineView): readonly Omit<Cord, 'y'>[] =>
  hardware?.cords.length
    ? hardware.cords
    : [{ pdu: null, isOutletOn: hardware !== undefined || power !== 'off', isPulled: hardware?.isPlugged === false }];

/** Bonds and bridges have no cables of their own. */
export const cabledNics = ({ nics }: MachineView) =>
  nics.flatMap((nic) => (nic.network !== null && !nic.kind ? { nic, network: nic.network } : []));

const nicsOn = (machine: MachineView, networks: readonly string[]) =>
  cabledNics(machine).filter(({ network }) => networks.includes(network));

const rowsOf = (machine: MachineView, networks: readonly string[]) =>
  nicsOn(machine, networks).length + cordsOf(machine).length + Number(!!machine.hardware?.bmc);

export const panelHeight = ({ machine }: Equipment, networks: readonly string[], level: keyof typeof PITCH): number =>
  machine ? rowsOf(machine, networks) * PITCH[level] : 0;

/** `networks` are those that have a switch. Every cable to one of them gets its port. */
export function panelOf({ machine }: Equipment, box: Box, networks: readonly string[]): Panel {
  if (!machine) return { pitch: 0, ports: [], cords: [] };

  const { height } = box;
  const nics = nicsOn(machine, networks);
  const rows = rowsOf(machine, networks);
  const pitch = Math.min(PITCH.max, Math.floor(height / rows));
  const inset = Math.min(4, (height - rows * pitch) / 2) + pitch / 2;
  const fromTop = (row: number) => Math.round(box.top + inset + row * pitch);
  const fromBottom = (row: number) => Math.round(bottomOf(box) - inset - row * pitch);

  const cords = cordsOf(machine);
  const bmc = machine.hardware?.bmc;
  return {
    pitch,
    ports: nics.map((each, at) => ({ ...each, y: fromTop(at) })),
    bmc: bmc && { network: bmc.network, y: fromTop(nics.length) },
    cords: cords.map((cord, at) => ({ ...cord, y: fromBottom(cords.length - 1 - at) })),
  };
}
