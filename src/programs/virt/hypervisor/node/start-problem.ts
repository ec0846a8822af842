import { entryOf } from '../../../../kernel/records';
import { profileOf } from '../../../../machine/distribution/profile';
import { missingFile, networkProblem } from '../../../../machine/domain';
import { baseName, exists, peekInode, volumeAt } from '../../../../machine/files';
import type { NodeView } from '../../../../machine/node-view';
import { diskFailure } from '../../../../storage/guest-disk';
import type { DomainDisk } from '../../../../world/libvirt';
import type { Machine, MachineState } from '../../../../world/machine';
import type { Element } from '../../../../world/xml';
import { domains, isOn } from '../domains';
import { imageAt } from '../images';
import { devicesOf, disksOf, mediaOf, sourceOf, targetOf } from '../libvirt/devices';
import { definitionOf } from '../libvirt/domain-xml';
import { lockHolders } from '../locks';
import { nicNamed } from './ports';

/** libvirt's error for a domain that can't start on a node. An incoming guest inherits the locks of its boot id. */
export function startProblem(
  view: NodeView,
  node: Machine,
  domain: MachineState,
  incoming?: string,
): string | undefined {
  const definition = definitionOf(node, domain);
  const disks = disksOf(definition);
  const refusal = [
    ...disks.map((disk) => missingImage(node, disk)),
    ...mediaOf(definition, incoming !== undefined).map((path) => !exists(node, path) && missingFile(path)),
    ...devicesOf(definition, 'interface').map((nic) => interfaceProblem(view, node, nic)),
  ].find(Boolean);
  if (refusal) return refusal;

  const usedMib = domains(view)
    .filter(isOn)
    .reduce((sum, { memoryMib }) => sum + memoryMib, domain.memoryMib);
  const complaint =
    usedMib > node.memoryMib
      ? "cannot set up guest memory 'pc.ram': Cannot allocate memory"
      : disks.map((disk, at) => openProblem(view, node, definition, disk, disks.length - at, incoming)).find(Boolean);
  const time = new Date(view.epoch + view.now).toISOString().replace('Z', '000Z');
  const emulator = baseName(profileOf(node).virtualization.emulator);
  return complaint && `internal error: process exited while connecting to monitor: ${time} ${emulator}: ${complaint}`;
}

function missingImage(node: Machine, { source }: DomainDisk): string | undefined {
  const image = imageAt(node, source);
  if (!image) return missingFile(source);
  const backing = image.backing?.path;
  if (!backing || exists(node, backing)) return undefined;
  return `Cannot access backing file '${backing}' of storage file '${source}': No such file or directory`;
}

function interfaceProblem(view: NodeView, node: Machine, device: Element): string | undefined {
  const { type } = device.attributes;
  const source = sourceOf(device) ?? '';
  if (type === 'user') return undefined;
  if (type === 'direct')
    return nicNamed(node, source) ? undefined : `Unable to get index for interface ${source}: No such device`;

  const problem = type === 'network' && networkProblem(view, source);
  if (problem) return problem;
  const name = type === 'network' ? entryOf(view.networks, source)?.bridge : source;
  const bridge = nicNamed(node, name);
  if (!bridge) return `Cannot get interface MTU on '${name}': No such device`;
  return bridge.kind === 'bridge'
    ? undefined
    : `Unable to add bridge ${name} port vnet${node.taps ?? 0}: Operation not supported`;
}

/** QEMU's complaint about a disk, which follows the option that describes the disk. */
function openProblem(
  view: NodeView,
  node: Machine,
  definition: Element,
  { source, target, format, shared }: DomainDisk,
  number: number,
  incoming: string | undefined,
): string | undefined {
  const isBlock = devicesOf(definition, 'disk').find((disk) => targetOf(disk) === target)?.attributes.type === 'block';
  const driver = isBlock ? 'host_device' : 'file';
  const storage = `-blockdev {"driver":"${driver}","filename":"${source}","node-name":"libvirt-${number}-storage","auto-read-only":true,"discard":"unmap"}`;
  if (isBlock !== (peekInode(node, source)?.kind === 'block'))
    return `${storage}: '${driver}' driver requires '${source}' to be ${isBlock ? 'either a character or block device' : 'a regular file'}`;
  const failure = volumeAt(node, source)?.failure ?? diskFailure(view.outer, node, source);
  if (failure === 'EROFS' || failure === 'EMEDIUMTYPE')
    return `${storage}: Could not open '${source}': Read-only file system`;

  const layer = `-blockdev {"node-name":"libvirt-${number}-format","read-only":false,"driver":"${format}","file":"libvirt-${number}-storage"${format === 'raw' ? '' : ',"backing":null'}}`;
  if (lockHolders(view, node, source, shared).some(({ os }) => os.bootId !== incoming))
    return `${layer}: Failed to get "write" lock\nIs another process using the image [${source}]?`;
  return format === 'qcow2' && imageAt(node, source)?.format !== format
    ? `${layer}: Image is not in qcow2 format`
    : undefined;
}
