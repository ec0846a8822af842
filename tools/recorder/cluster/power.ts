// The power hardware that the fence agent fence_lab talks to.
import { sleep } from '../processes';
import type { ClusterNode } from './node';

type Nodes = ReadonlyMap<string, ClusterNode>;

/** The time that a server's firmware takes before the system boots. */
const FIRMWARE_SECONDS = 8;
/** How long ipmitool waits for a BMC that doesn't answer. */
const IPMI_TIMEOUT_SECONDS = 20;
const NO_STATUS = 'ERR Failed: Unable to obtain correct plug status or plug is not available';

/** One switch for each node, which answers to the plugs nodeN, iloN and outletN. */
export class PowerSwitch {
  /** Plugs that fail. `all` fails all switching, and `list` fails the device's monitor. */
  failing: readonly string[] = [];

  constructor(private readonly nodes: Nodes) {}

  async answer(action: string, plug: string): Promise<string> {
    if (action === 'list') {
      if (this.failing.includes('list')) return 'ERR controller failure';
      return [...this.nodes.keys()].map((name) => `${name}.example.com,`).join('\n');
    }

    const node = this.nodes.get(plug.replace(/^(ilo|outlet)/, 'node'));
    if (!node) return NO_STATUS;
    if (this.failing.includes(plug) || (this.failing.includes('all') && action !== 'status')) {
      await sleep(1);
      return action === 'status' ? NO_STATUS : 'ERR Failed: Timed out waiting to power OFF';
    }
    if (action === 'status') return node.pid ? 'on' : 'off';

    if (action === 'on') node.powerOn();
    else await node.powerOff();
    if (action === 'reboot') node.powerOnAfter(FIRMWARE_SECONDS);
    return 'ok';
  }
}

/** Servers with two power supplies. The plugs are nodeN (a hypervisor), bmcN, and aN and bN (outlets of two PDUs). */
export class Rack {
  readonly silentBmcs = new Set<string>();
  readonly #unplugged = new Set<ClusterNode>();
  readonly #outletsOff = new Set<string>();
  /** The time between accepting a command and carrying it out. */
  lagSeconds = 0;

  constructor(private readonly nodes: Nodes) {}

  async answer(action: string, plug: string): Promise<string> {
    if (action === 'list') return 'node1,\nnode2,\nnode3,';

    const node = this.nodes.get(plug.replace(/^(bmc|a|b)/, 'node'));
    if (!node) return NO_STATUS;
    if (plug.startsWith('bmc') && (this.silentBmcs.has(plug) || !this.#hasMains(node))) {
      await sleep(IPMI_TIMEOUT_SECONDS);
      return NO_STATUS;
    }
    const isOutlet = /^[ab]\d$/.test(plug);
    if (action === 'status') return (isOutlet ? !this.#outletsOff.has(plug) : node.pid) ? 'on' : 'off';

    await sleep(this.lagSeconds);
    if (action !== 'on') {
      if (isOutlet) this.#outletsOff.add(plug);
      if (!isOutlet || !this.#hasMains(node)) await node.powerOff();
    }
    if (action !== 'off') {
      const wasFed = isOutlet && this.#hasMains(node);
      this.#outletsOff.delete(plug);
      if (!wasFed && this.#hasMains(node)) node.powerOnAfter(FIRMWARE_SECONDS);
    }
    return 'ok';
  }

  async unplug(node: ClusterNode): Promise<void> {
    this.#unplugged.add(node);
    await node.powerOff();
  }

  plugIn(node: ClusterNode): void {
    this.#unplugged.delete(node);
    node.powerOn();
  }

  repair(): void {
    for (const faults of [this.silentBmcs, this.#unplugged, this.#outletsOff]) faults.clear();
  }

  #hasMains(node: ClusterNode): boolean {
    const outlets = ['a', 'b'].map((pdu) => node.name.replace('node', pdu));
    return !this.#unplugged.has(node) && outlets.some((outlet) => !this.#outletsOff.has(outlet));
  }
}
