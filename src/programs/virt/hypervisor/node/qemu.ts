/** The QEMU processes of a node, one for each running domain. */

import { recover } from '../../../../kernel/expected-errors';
import { record } from '../../../../kernel/history';
import { plain } from '../../../../kernel/plain';
import { entryOf, setEntry } from '../../../../kernel/records';
import { profileOf } from '../../../../machine/distribution/profile';
import { exists, FileError, realPath, removeFileIfThere, writeFile } from '../../../../machine/files';
import { addProcess } from '../../../../machine/systemd/processes';
import { closeSocketsOf } from '../../../../network/sockets';
import { findDevice } from '../../../../storage/devices';
import type { Machine } from '../../../../world/machine';
import type { Qemu } from '../../../../world/qemu';
import type { OpenPath, ProcessRecord } from '../../../../world/unit';
import type { World } from '../../../../world/world';
import { isOn } from '../domains';
import { disksOf } from '../libvirt/devices';
import { definitionOf } from '../libvirt/domain-xml';
import { newOs, scheduleStep } from './guest-os';
import { QEMU } from './ports';

const pidFile = (name: string) => `/run/libvirt/qemu/${name}.pid`;

export function updateProcesses(world: World, node: Machine): void {
  for (const { name, pid } of Object.values(node.qemu ?? {})) {
    const domain = entryOf(node.libvirt?.domains, name);
    if (domain && isOn(domain)) continue;
    closeSocketsOf(node, pid);
    delete node.processes[pid];
    delete node.qemu?.[name];
    recover(FileError, false, () => removeFileIfThere(node, pidFile(name), world.epoch + world.now));
    record(world, 'guest.stopped', node.name, { domain: name });
  }

  for (const domain of Object.values(node.libvirt?.domains ?? {}).filter(isOn)) {
    const qemu = entryOf(node.qemu, domain.name) ?? launch(world, node, domain);
    const wasReset = domain.power === 'off';
    if (wasReset) {
      domain.power = 'booting';
      qemu.os = newOs(world);
    }

    const isPaused = domain.power === 'paused';
    if (wasReset || (qemu.isPaused && !isPaused)) scheduleStep({ world, node, qemu });
    qemu.isPaused = isPaused;
    qemu.disks = disksOf(definitionOf(node, domain));
    const process = node.processes[qemu.pid];
    if (process) process.openFiles = qemu.disks.map(({ source }) => openPath(node, source));
  }
}

function openPath(node: Machine, source: string): OpenPath {
  const device = findDevice(node, source)?.name;
  return { path: exists(node, source) ? realPath(node, source) : source, access: 'u', ...(device && { device }) };
}

/** QEMU starts with its processors stopped. */
function launch(world: World, node: Machine, domain: Machine): Qemu {
  const { name, memoryMib, cpus, uuid, savedOs } = domain;
  const { emulator } = profileOf(node).virtualization;
  const command = `${emulator} -name guest=${name},debug-threads=on -S -m ${memoryMib} -smp ${cpus} -uuid ${uuid}`;
  const pid = addProcess(world, node, { command, unit: null });
  (node.processes[pid] as ProcessRecord).daemon = { kind: QEMU, role: 'main' };
  recover(FileError, null, () =>
    writeFile(node, pidFile(name), String(pid), { time: world.epoch + world.now, makeParents: true }),
  );

  const qemu: Qemu = { name, pid, disks: [], isPaused: true, os: structuredClone(plain(savedOs)) ?? newOs(world) };
  delete domain.savedOs;
  domain.bootedAt = world.now;
  node.qemu ??= {};
  setEntry(node.qemu, name, qemu);
  record(world, 'guest.started', node.name, { domain: name });
  return qemu;
}
