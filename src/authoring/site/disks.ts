/** Finds the disks that an exercise uses, and which machines share them. */
import type { TopologyFile } from '../../lab/format/schema';
import { captures, unique } from '../patterns';
import type { Procedure } from './procedure';
import { usesCluster } from './roles';

type Disk = { name: string; size?: string; machines: string[] };

const DISK = /\/dev\/([sv]d[a-z]|nvme\d+n\d+)(?![a-oq-z])/g;
const SIZE = /(?<![\w.])(\d+) ?([MGT])(?:i?B)?(?![a-z])/gi;
const USUAL_GIB = 10;

const gibIn = (text: string) =>
  [...text.matchAll(SIZE)].map(
    ([, count, unit = '']) => Number(count) * 1024 ** ('MGT'.indexOf(unit.toUpperCase()) - 1),
  );

/** Enough for the volumes. */
function sizeOf({ source }: Procedure): string | undefined {
  const volumes = source.commands.filter((command) => /\blv(create|extend|resize) /.test(command));
  const needed = gibIn(unique(volumes).join(' ')).reduce((sum, each) => sum + each, 0);
  // DRBD begins by copying the whole disk, and no failover works until it has.
  if (needed === 0 && source.commands.some((command) => command.includes('drbdadm'))) return '500M';
  return needed < USUAL_GIB ? undefined : `${Math.ceil(needed) + USUAL_GIB}G`;
}

/** An installer names the volume group after the machine, so every machine has one like it. */
function installerGroup({ source: { commands }, nodes }: Procedure): string | undefined {
  const groups = captures(commands, /\blvcreate .* (?<!(?:-[nLl]|--name|--size) )([a-z][\w-]*)$/gi);
  const prefix = /^[a-z]{2,20}_/.exec(groups[0] ?? '')?.[0];
  const areAlike = groups.every((group) => nodes.some((node) => group === `${prefix}${node}`));
  const isCreated = commands.some((command) => command.includes('vgcreate '));
  return prefix && areAlike && !isCreated ? `${prefix}NAME` : undefined;
}

export function disksOf(procedure: Procedure): Pick<TopologyFile, 'disks' | 'systemDisk' | 'volumeGroup'> {
  const { source, nodes, machinesTyping, typed } = procedure;
  const initiators = machinesTyping(/\biscsiadm /);
  const isMirrored = /drbd/i.test(source.commands.join());
  const isShared = !isMirrored && (usesCluster(source.commands) || /shared|공유/i.test(source.prose));
  const used = unique(
    captures(
      typed.map(({ text }) => text),
      DISK,
    ),
  ).sort();
  const isVirtio = used.some((name) => name.startsWith('vd')) || used.includes('sda');
  const systemDisk = isVirtio ? 'vda' : 'sda';

  const size = sizeOf(procedure);
  const disks: Disk[] = [];
  const add = (name: string, machines: readonly string[], areSeparate: boolean) => {
    const sharing = isShared && !areSeparate && machines.some((machine) => nodes.includes(machine)) ? nodes : [];
    if (sharing.length > 0) disks.push({ name, size, machines: [...sharing] });
    for (const machine of machines) if (!sharing.includes(machine)) disks.push({ name, size, machines: [machine] });
  };
  const isAttached = (name: string, machine: string) => name.startsWith('sd') && initiators.includes(machine);
  for (const name of used.filter((each) => each !== systemDisk)) {
    const users = machinesTyping(new RegExp(`/dev/${name}`)).filter((machine) => machine !== procedure.hypervisor);
    const machines = users.length === 0 || isMirrored ? unique([...users, ...nodes]) : users;
    const formatting = machinesTyping(new RegExp(`\\b(mkfs\\S*|pvcreate|vgcreate) .*/dev/${name}`));
    add(
      name,
      machines.filter((machine) => !isAttached(name, machine)),
      formatting.filter((each) => nodes.includes(each)).length > 1,
    );
  }

  // An iSCSI disk gets the first free name, so the names before the author's must be taken.
  const [first = 'sda'] = used.filter((name) =>
    machinesTyping(new RegExp(`/dev/${name}`)).some((machine) => isAttached(name, machine)),
  );
  for (const name of [...'abcdefgh'].map((letter) => `sd${letter}`))
    if (name < first && name !== systemDisk) add(name, initiators, true);

  const volumeGroup = installerGroup(procedure);
  return { ...(isVirtio && { systemDisk }), ...(disks.length > 0 && { disks }), volumeGroup };
}
