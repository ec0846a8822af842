/** Power hardware around machines that stand for physical servers. */
export interface Rack {
  readonly bmcs: readonly Bmc[];
  readonly pdus: Pdu[];
  /** An injected fault: these servers get no power, whatever their outlets supply. */
  unpowered: string[];
  /** Cords that are pulled while their server has another one plugged in. `pdu` is an address. */
  pulledCords?: { readonly machine: string; readonly pdu: string }[];
}

/** The network port of a BMC, PDU or vCenter, and its only account. */
export interface ManagementPort {
  readonly network: string;
  readonly address: string;
  /** Its name in DNS. */
  readonly hostname?: string;
  readonly username: string;
  readonly password: string;
}

/** A management controller. It draws its power from its server's supplies. */
export interface Bmc extends ManagementPort {
  readonly machine: string;
  /** Whether it also answers IPMI 1.5. */
  readonly lan?: boolean;
}

/** A switched power distribution unit. A server runs while any of its outlets is on. */
export interface Pdu extends ManagementPort {
  /** The SNMP community that may switch outlets, if not the factory's. */
  readonly community?: string;
  /** Set in a disaster's copy: it doesn't answer. */
  isDead?: true;
  /** Numbered from 1. An unused one has an empty `machine`. */
  readonly outlets: { readonly machine: string; on: boolean }[];
}

/** Switches the hypervisor's guests for VMware's fence agents. */
export interface Vcenter extends ManagementPort {
  /** Whether the machines trust its certificate. */
  readonly isTrusted: boolean;
}
