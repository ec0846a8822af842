import { plain } from '../../../../kernel/plain';
import { entryOf, setEntry } from '../../../../kernel/records';
import { removeIfTransient } from '../../../../machine/domain';
import type { NodeView } from '../../../../machine/node-view';
import { powerOff } from '../../../../machine/power';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import { domains } from '../domains';
import { pressPowerKey } from './guest-os';
import { updateBridges, updatePorts, virtualNetworks } from './ports';
import { updateProcesses } from './qemu';
import { startProblem } from './start-problem';

export function viewOf(outer: World, node: Machine): NodeView {
  const view: NodeView = {
    format: outer.format,
    name: outer.name,
    now: outer.now,
    epoch: outer.epoch,
    random: plain(outer.random),
    sequence: outer.sequence,
    queue: [],
    cause: null,
    history: [],
    faults: [],
    machines: { ...node.libvirt?.domains, [node.name]: node },
    networks: node.libvirt?.networks ?? {},
    node: node.name,
    outer,
    startProblem: (domain) => startProblem(view, node, domain),
    pressPowerKey(name, reboots) {
      const qemu = entryOf(node.qemu, name);
      if (qemu) pressPowerKey({ world: outer, node, qemu }, reboots);
    },
  };
  return view;
}

/** Changes what libvirt has on a node, and makes the node's processes and interfaces follow. */
export function changeLibvirt<R>(world: World, node: Machine, change: (view: NodeView) => R): R {
  node.libvirt ??= { domains: {}, networks: {} };
  const stored = node.libvirt.domains;
  const bridges = virtualNetworks(node).map(({ bridge }) => bridge);
  const view = viewOf(world, node);
  const result = change(view);

  world.random = view.random;
  for (const { name } of domains(view)) removeIfTransient(view, name);
  for (const name of Object.keys(stored)) if (!entryOf(view.machines, name)) delete stored[name];
  for (const domain of domains(view)) setEntry(stored, domain.name, domain);

  updateBridges(world, node, bridges);
  updateProcesses(world, node);
  updatePorts(world, node);
  return result;
}

export function stopDomain(world: World, node: Machine, name: string, reason: NonNullable<Machine['offReason']>): void {
  changeLibvirt(world, node, (view) => {
    const domain = entryOf(view.machines, name);
    if (!domain) return;
    domain.offReason = reason;
    powerOff(view, name);
  });
}
