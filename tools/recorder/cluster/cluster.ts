import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { system } from '../processes';
import type { Workspace } from '../workspace';
import { Container } from './container';
import { addGateway, CONTROLLER_ADDRESS, createNetwork, heal, repairSite, setLink } from './network';
import type { ClusterNode } from './node';
import { PowerSwitch, Rack } from './power';
import { createSharedStorage } from './shared-storage';

/** The power switch always lists these. A sixth node exists only in a scenario that begins with it. */
const NODE_NAMES = ['node1', 'node2', 'node3', 'node4', 'node5'];
const CONTROLLER_PORT = 7400;
const POWER_REQUEST = /^(list|status|on|off|reboot) (\S+)/;
/** For a script that pulls a node's cable between two of its own commands. */
const CABLE_REQUEST = /^(up|down) (node\d)/;

type NodeKind = new (name: string, workspace: Workspace) => ClusterNode;

/** The nodes with their networks and power hardware. It exists only inside the sandbox. */
export class Cluster {
  readonly #nodes = new Map<string, ClusterNode>();
  readonly powerSwitch = new PowerSwitch(this.#nodes);
  readonly rack = new Rack(this.#nodes);
  #hardware: PowerSwitch | Rack = this.powerSwitch;

  private constructor(readonly workspace: Workspace) {}

  static async create(workspace: Workspace): Promise<Cluster> {
    // A private /run keeps the names of the network namespaces apart from those of other recordings.
    system('mount', ['-t', 'tmpfs', 'tmpfs', '/run']);
    mkdirSync('/run/systemd');
    // The nodes need the unified hierarchy, also on a computer that has the hybrid one.
    system('umount', ['--recursive', '/sys/fs/cgroup']);
    system('mount', ['-t', 'cgroup2', 'cgroup2', '/sys/fs/cgroup']);
    mkdirSync(join('/sys/fs/cgroup', workspace.cgroup));
    createNetwork();
    createSharedStorage(workspace, NODE_NAMES);

    const cluster = new Cluster(workspace);
    const controller = createServer((socket) => cluster.#serve(socket));
    await once(controller.listen(CONTROLLER_PORT, CONTROLLER_ADDRESS), 'listening');
    return cluster;
  }

  node(name: string): ClusterNode {
    const node = this.#nodes.get(name);
    if (!node) throw new Error(`There is no ${name}.`);
    return node;
  }

  /** Replaces every node by a fresh one, and boots these. */
  async reset(names: readonly string[], Kind: NodeKind = Container): Promise<void> {
    this.repair();
    for (const node of this.#nodes.values()) await node.powerOff();
    this.#nodes.clear();
    for (const name of new Set([...NODE_NAMES, ...names])) this.#nodes.set(name, new Kind(name, this.workspace));

    const nodes = names.map((name) => this.node(name));
    for (const node of nodes) node.powerOn();
    for (const node of nodes) await node.waitUntilReady();
  }

  installRack(): void {
    this.#hardware = this.rack;
    this.rack.lagSeconds = 0;
    addGateway();
  }

  /** Ends all cuts and all faults of the rack. A node that is off stays off. */
  repair(): void {
    heal();
    repairSite();
    this.rack.repair();
  }

  #serve(socket: Socket): void {
    // The node that asked may lose power before it gets its answer.
    socket.on('error', () => {});
    socket.once('data', async (request) => {
      socket.end(`${await this.#answer(String(request))}\n.\n`);
    });
  }

  async #answer(request: string): Promise<string> {
    const [, state, node] = CABLE_REQUEST.exec(request) ?? [];
    if (state && node) {
      setLink(node, 1, state);
      return 'ok';
    }

    const [, action, plug] = POWER_REQUEST.exec(request) ?? [];
    return action && plug ? this.#hardware.answer(action, plug) : 'ERR Failed: Unrecognised action';
  }
}
