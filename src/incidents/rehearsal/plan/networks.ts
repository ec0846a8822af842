/** The networks of a copy. A CIB and corosync.conf name only some addresses; the rest are chosen here. */
import { isAddress, isIpv4 } from '../../../network/addresses';
import type { RehearsalNetwork } from '../../../world/rehearsal';

/** Besides those of corosync's links. Each adds an interface to every machine. */
const OTHER_NETWORKS_MAX = 4;

const subnetOf = (address: string) => address.replace(/\d+$/, '');

/** Whether a machine can have this address in a /24 network. */
const isUsable = (address: string) => isIpv4(address) && !/^(0|127|22[4-9]|2[3-5]\d)\.|\.(0|255)$/.test(address);

export class NetworkPlan {
  readonly #networks: { name: string; subnet: string }[] = [];
  readonly #taken: Set<string>;
  /** By machine and subnet. */
  readonly #addresses = new Map<string, string>();
  #others = 0;

  /** `reserved`: every address that the files name, so that none is given to another machine. */
  constructor(reserved: readonly string[]) {
    this.#taken = new Set(reserved);
  }

  /**
   * Adds the network of a corosync link, given what each machine is called on it. Returns false if the addresses among
   * those could not be kept, because they aren't of one /24 network.
   */
  addLink(link: number, names: ReadonlyMap<string, string>): boolean {
    const addresses = [...names.values()].filter(isAddress);
    const subnet = subnetOf(addresses[0] ?? '');
    const fits =
      addresses.every((each) => isUsable(each) && subnetOf(each) === subnet) &&
      new Set(addresses).size === addresses.length &&
      !this.#has(subnet);
    this.#networks.push({ name: `link${link}`, subnet: fits && addresses.length > 0 ? subnet : this.#freeSubnet() });
    if (fits) for (const [machine, address] of names) if (isAddress(address)) this.#assign(machine, address);
    return fits;
  }

  /** Adds the network of a virtual IP, or of a machine's own address. Returns false if that isn't possible. */
  addAddress(address: string, machine?: string): boolean {
    const subnet = subnetOf(address);
    if (!isUsable(address) || (!this.#has(subnet) && this.#others >= OTHER_NETWORKS_MAX)) return false;
    if (!this.#has(subnet)) this.#networks.push({ name: `public${++this.#others}`, subnet });
    if (machine === undefined) return true;
    if ([...this.#addresses.values()].includes(address)) return false;
    this.#assign(machine, address);
    return true;
  }

  get networks(): RehearsalNetwork[] {
    return this.#networks.map(({ name, subnet }) => ({ name, address: this.#addressIn('host', subnet, 1) }));
  }

  /** The hypervisor's address in the network of another address. */
  gatewayOf(address: string): string {
    return this.#addressIn('host', subnetOf(address), 1);
  }

  /** One for each network. */
  addressesOf(machine: string): string[] {
    return this.#networks.map(({ subnet }) => this.#addressIn(machine, subnet, 11));
  }

  #has(subnet: string): boolean {
    return this.#networks.some((network) => network.subnet === subnet);
  }

  #assign(machine: string, address: string): void {
    this.#addresses.set(`${machine} ${subnetOf(address)}`, address);
    this.#taken.add(address);
  }

  #freeSubnet(): string {
    const used = new Set([...this.#taken].map(subnetOf));
    for (let number = 0; ; number++) {
      const subnet = `10.${255 - (number >> 8)}.${number & 255}.`;
      if (!used.has(subnet) && !this.#has(subnet)) return subnet;
    }
  }

  /** In a network that is full of virtual IPs, a machine has to share one. */
  #addressIn(machine: string, subnet: string, first: number): string {
    const known = this.#addresses.get(`${machine} ${subnet}`);
    if (known) return known;
    const candidates = Array.from({ length: 254 }, (_, at) => `${subnet}${((first - 1 + at) % 254) + 1}`);
    const assigned = [...this.#addresses.values()];
    const address = (candidates.find((each) => !this.#taken.has(each)) ??
      candidates.find((each) => !assigned.includes(each))) as string;
    this.#assign(machine, address);
    return address;
  }
}
