import { machineOfNode } from '../../../analysis/facts/clusters';
import { recover } from '../../../kernel/expected-errors';
import { CommandError } from '../../../programs/kit/errors';
import { CONFIG_FILE, readConfig } from '../../../programs/storage/drbd/config';
import type { ResourceConfig } from '../../../programs/storage/drbd/resource';
import { blockDevices, devicePath, findDevice } from '../../../storage/devices';
import { partnersOf, sidesOn } from '../../../storage/drbd/side';
import type { Machine } from '../../../world/machine';
import type { Attempt, Finding, Recognisers } from './attempt';
import { lunsBelow, seesLun, volumeGroupOf } from './luns';

/** Undefined if the configuration can't be read. */
const resourcesOn = (machine: Machine) =>
  recover<ResourceConfig[] | undefined>(CommandError, undefined, () => readConfig(machine, CONFIG_FILE).resources);

const devicesOf = ({ hosts }: ResourceConfig): string[] =>
  hosts.flatMap(({ volumes }) => volumes.map(({ device }) => `/dev/drbd${device}`));

const mountedDevices = (attempt: Attempt): string[] =>
  attempt.configured(/^Filesystem$/).flatMap(({ parameters }) => parameters.device?.match(/^\/dev\/drbd\d+$/) ?? []);

/** Recognises an error of drbdadm that has only one cause. The pattern captures the subject. */
const refusal =
  (error: RegExp) =>
  (attempt: Attempt): Finding | undefined => {
    const subject = attempt.printed(error);
    return subject && attempt.line.includes('drbdadm') ? { subjects: [subject] } : undefined;
  };

function copiesOnOneLun({ world, machine }: Attempt, { hosts }: ResourceConfig): string[] {
  const copies = hosts.flatMap(({ name, volumes }) => {
    const host = machineOfNode(world, name);
    return host ? volumes.map(({ disk }) => ({ host, disk })) : [];
  });

  for (const own of copies.filter(({ host }) => host === machine)) {
    // A logical volume that the peer made is not active here yet.
    const isSame = (disk: string, wwn: string) =>
      findDevice(machine, own.disk)
        ? lunsBelow(machine, own.disk).includes(wwn)
        : disk === own.disk && seesLun(machine, wwn);
    const peer = copies.find(
      ({ host, disk }) => host !== machine && lunsBelow(host, disk).some((wwn) => isSame(disk, wwn)),
    );
    if (peer) return [own, peer].map(({ host, disk }) => `${host.name}:${disk}`);
  }
  return [];
}

/** LVM refused to make a volume for DRBD because this machine sees the one that its peer made. */
function peersVolume(attempt: Attempt): string[] {
  const { world, machine, output } = attempt;
  const group =
    attempt.printed(/(?:of|exists in) volume group "(.+?)"/) ?? attempt.printed(/group called (\S+) already/);
  if (!group || !(output.includes('drbd') || resourcesOn(machine))) return [];

  return Object.values(world.machines)
    .filter((peer) => peer !== machine)
    .flatMap((peer) =>
      blockDevices(peer)
        .map(devicePath)
        .filter((path) => volumeGroupOf(path) === group && lunsBelow(peer, path).some((wwn) => seesLun(machine, wwn)))
        .map((path) => `${peer.name}:${path}`),
    );
}

export const DRBD = {
  'drbd-one-lun'(attempt) {
    const [command] = attempt.typed(
      /^drbdadm .*\b(create-md|up|adjust|attach|primary) .*|^systemctl (start|enable) .*\bdrbd\b/,
    );
    const isMeant = ({ name }: ResourceConfig) =>
      command?.split(' ').some((word) => [name, 'all', 'systemctl'].includes(word));
    const subjects = command
      ? resourcesOn(attempt.machine)
          ?.filter(isMeant)
          .flatMap((each) => copiesOnOneLun(attempt, each))
      : peersVolume(attempt);
    return subjects?.length ? { subjects } : undefined;
  },

  'drbd-unconfigured'(attempt) {
    if (!attempt.ran(/^systemctl /) || !attempt.output.includes('Job for drbd.service failed')) return;

    return resourcesOn(attempt.machine)?.length === 0 ? { subjects: ['/etc/drbd.d'] } : undefined;
  },

  'drbd-mesh': refusal(/Resource (\S+):\s+Use explicit 'connection' sections/),
  'drbd-conflict': refusal(/(?:conflicting use of (?:IP|device-minor|disk) '|ipv4:(?=\S+ is also used))([^'\s]+)/),
  'drbd-no-disk': refusal(/open\((.+?)\) failed: No such file/),
  'drbd-already-up': refusal(/is configured!\nCommand 'drbdmeta \d+ \S+ (\S+) \S+ apply-al/),

  'drbd-resource-name'(attempt) {
    const missing = attempt.printed(/'([\w.-]+)' not defined in your config/);
    if (!missing || !attempt.ran(/^drbdadm /)) return;

    const known = resourcesOn(attempt.machine)?.map(({ name }) => name) ?? [];
    if (known.length === 0 || known.includes(missing)) return;

    // The command may destroy data, so it is not proposed for another resource.
    return { subjects: [`${missing} → ${known.join(', ')}`] };
  },

  'drbd-no-metadata'(attempt) {
    const [, resource] = attempt.typed(/^drbdadm (?:up|adjust|attach) ([\w.-]+)$/);
    if (!resource || !/No valid meta.?data/i.test(attempt.output)) return;

    return { subjects: [resource], fix: `drbdadm create-md ${resource} && drbdadm adjust ${resource}` };
  },

  'drbd-second-primary'(attempt) {
    if (!/Multiple primaries not allowed|Wrong medium type/.test(attempt.output)) return;

    const words = attempt.typed(/^(drbdadm|mount) .*/)[0]?.split(' ') ?? [];
    const primary = sidesOn(attempt.world, attempt.machine)
      .filter(({ resource }) => words.includes(resource.name) || words.includes(`/dev/drbd${resource.minor}`))
      .flatMap(partnersOf)
      .find(({ resource }) => resource.role === 'Primary');
    return primary && { subjects: [`${primary.machine.name}: ${primary.resource.name} Primary`] };
  },

  'drbd-device'(attempt) {
    const device = attempt.printed(/(\/dev\/drbd\d+)(?: does not exist|: No such file)/) ?? mountedDevices(attempt)[0];
    if (!device) return;

    const known = [...new Set(resourcesOn(attempt.machine)?.flatMap(devicesOf))];
    const [only] = known;
    if (!only || known.includes(device)) return;

    const resource = attempt.configured(/^Filesystem$/).find(({ parameters }) => parameters.device === device);
    // Another device is never proposed to a command that could overwrite it.
    const fix = resource && known.length === 1 ? `pcs resource update ${resource.id} device=${only}` : undefined;
    return { subjects: [`${device} → ${known.join(', ')}`], fix };
  },

  'drbd-not-promotable'(attempt) {
    const resource = attempt.probed(/^drbd$/).find((each) => each.class === 'ocf' && each.parents.length === 0);
    return resource && { subjects: [resource.id] };
  },

  'drbd-unmanaged'(attempt) {
    for (const device of mountedDevices(attempt)) {
      const name = resourcesOn(attempt.machine)?.find((each) => devicesOf(each).includes(device))?.name;
      if (name && !attempt.primitives.some(({ parameters }) => parameters.drbd_resource === name))
        return { subjects: [`${device} (${name})`] };
    }
  },
} satisfies Recognisers;
