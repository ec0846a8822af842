/** What libvirtd on a node forgets and starts at a boot. */
import { recover } from '../../../../kernel/expected-errors';
import { profileOf } from '../../../../machine/distribution/profile';
import { stopNetwork } from '../../../../machine/domain';
import { exists, readFileIfThere, writeFile } from '../../../../machine/files';
import { logTo } from '../../../../machine/log';
import { powerOff } from '../../../../machine/power';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import { AUTOSTARTED } from '../boot';
import { domains, isOn } from '../domains';
import { parseDefinition } from '../libvirt/definition';
import { tryStart } from '../libvirt/domain';
import { LibvirtError } from '../libvirt/errors';
import { defineNetwork, startNetwork } from '../libvirt/network';
import { changeLibvirt } from './view';

export function forgetRunning(world: World, node: Machine): void {
  if (!node.libvirt) return;
  changeLibvirt(world, node, (view) => {
    for (const domain of domains(view)) {
      powerOff(view, domain.name);
      delete domain.offReason;
    }
    for (const network of Object.values(view.networks)) stopNetwork(view, network);
  });
  node.lastDomainId = 0;
  node.taps = 0;
}

/** The packaged network takes another subnet on a machine that is itself in libvirt's usual one. */
function defineDefaultNetwork(view: World, node: Machine): void {
  const packaged = readFileIfThere(node, '/etc/libvirt/qemu/networks/default.xml') ?? '';
  const isNested = node.network.nics.some(({ addresses }) =>
    addresses.some(({ address }) => address.startsWith('192.168.122.')),
  );
  const text = isNested ? packaged.replaceAll('192.168.122.', '192.168.124.') : packaged;
  const network = defineNetwork(view, node, parseDefinition(text, 'network'));
  network.autostart = profileOf(node).virtualization.autostartsDefaultNetwork;
}

export function autostart(world: World, node: Machine): void {
  if (exists(node, AUTOSTARTED)) return;
  writeFile(node, AUTOSTARTED, '', { time: world.epoch + world.now, makeParents: true });
  if (node.pools) node.pools = node.pools.filter(({ config }) => config);
  for (const pool of node.pools ?? []) pool.active = pool.autostart;

  const isFirstStart = !node.libvirt;
  changeLibvirt(world, node, (view) => {
    if (isFirstStart) recover(LibvirtError, undefined, () => defineDefaultNetwork(view, node));
    for (const network of Object.values(view.networks))
      if (network.autostart) recover(LibvirtError, undefined, () => startNetwork(view, node, network));
  });

  for (const guest of Object.values(node.libvirt?.domains ?? {})) {
    if (!guest.autostart || isOn(guest)) continue;
    const problem = changeLibvirt(world, node, (view) => tryStart({ world: view, host: node, guest }));
    const message = `internal error: Failed to autostart VM '${guest.name}': ${problem}`;
    if (problem) logTo(world, node, { identifier: 'libvirtd', unit: 'libvirtd.service', priority: 3, message });
  }
}
