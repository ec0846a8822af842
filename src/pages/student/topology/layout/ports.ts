/** The sockets along a machine's edge: network ports, the BMC's port and the power supplies. */
import type { MachineView, NicView } from '../../../../views/cluster-view';

/** `at` is its place along the line of machines. */
export interface Socket {
  readonly rail: string;
  readonly at: number;
}

export interface Port extends Socket {
  readonly nic: NicView;
  readonly network: string;
}

export interface Cord extends Socket {
  /** The address of its PDU; null for a virtual machine, which its hypervisor powers. */
  readonly pdu: string | null;
  readonly isOutletOn: boolean;
  readonly isPulled: boolean;
}

export interface Panel {
  /** The distance between two sockets. */
  readonly pitch: number;
  readonly ports: readonly Port[];
  readonly bmc?: Socket;
  readonly cords: readonly Cord[];
}

/** What is cabled at all. */
interface Wiring {
  readonly networks: ReadonlyMap<string, unknown>;
  readonly hasCords: boolean;
}

/** A network's rail has the network's name, which can't contain a slash. */
export const powerRail = (pdu: string | null): string => `power/${pdu ?? ''}`;

/** Only a physical server's cord can be pulled. A virtual machine is switched off, and fencing may start it again. */
const cordsOf = ({ hardware, power }: MachineView): readonly Omit<Cord, keyof Socket>[] =>
  hardware?.cords.length
    ? hardware.cords
    : [{ pdu: null, isOutletOn: hardware !== undefined || power !== 'off', isPulled: hardware?.isPlugged === false }];

/** Bonds and bridges have no cables of their own. */
export const cabledNics = ({ nics }: MachineView) =>
  nics.flatMap((nic) => (nic.network !== null && !nic.kind ? { nic, network: nic.network } : []));

export const socketsOf = ({ ports, bmc, cords }: Panel): Socket[] => [...ports, ...(bmc ? [bmc] : []), ...cords];

/** Spreads a machine's sockets over the stretch of its edge that begins at `start`. */
export function panelOf(machine: MachineView | undefined, wiring: Wiring, start = 0, length = 0): Panel {
  if (!machine) return { pitch: 0, ports: [], cords: [] };

  const nics = cabledNics(machine).filter(({ network }) => wiring.networks.has(network));
  const bmc = machine.hardware?.bmc;
  const hasBmc = bmc !== undefined && wiring.hasCords && wiring.networks.has(bmc.network);
  const cords = wiring.hasCords ? cordsOf(machine) : [];

  const firstCord = nics.length + Number(hasBmc);
  const pitch = length / Math.max(1, firstCord + cords.length);
  const placeOf = (index: number) => Math.round(start + (index + 0.5) * pitch);
  return {
    pitch,
    ports: nics.map((each, index) => ({ ...each, rail: each.network, at: placeOf(index) })),
    bmc: hasBmc ? { rail: bmc.network, at: placeOf(nics.length) } : undefined,
    cords: cords.map((cord, index) => ({ ...cord, rail: powerRail(cord.pdu), at: placeOf(firstCord + index) })),
  };
}

/** Of a longer name the end is shown, which tells the cards apart. */
const LABEL_LENGTH_MAX = 9;

export const portLabel = ({ name }: NicView): string =>
  name.length > LABEL_LENGTH_MAX ? `…${name.slice(1 - LABEL_LENGTH_MAX)}` : name;
