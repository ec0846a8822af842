/** Resources that pcs accepts, but that can't work or endanger their data. */
import type { Primitive } from '../../../analysis/facts/primitives';
import { isKeptWith } from '../../../analysis/judge/colocations';
import { configurationOf } from '../../../analysis/judge/services';
import { peekInode } from '../../../machine/files';
import { walk } from '../../../xml/walk';
import type { Attempt, Recognisers } from './attempt';
import { lunsBelow, seesLun, volumeGroupOf } from './luns';

const serviceOf = ({ id, parents }: Primitive) => parents[0] ?? id;

const isLocalFilesystem = ({ type, parameters }: Primitive) =>
  type === 'Filesystem' && /^(xfs|ext\d)$/.test(parameters.fstype ?? '');

const activates = ({ parameters }: Primitive, device?: string): boolean => {
  const group = parameters.vgname ?? parameters.volgrpname;
  return group !== undefined && group === volumeGroupOf(device);
};

function isOnSharedDisk({ world }: Attempt, device: string): boolean {
  const machines = Object.values(world.machines);
  return machines
    .flatMap((machine) => lunsBelow(machine, device))
    .some((wwn) => machines.filter((machine) => seesLun(machine, wwn)).length > 1);
}

export const RESOURCES = {
  'mounted-twice'(attempt) {
    const { cib, primitives } = attempt;
    if (!cib) return;

    for (const added of attempt.configured(/^Filesystem$/).filter(isLocalFilesystem)) {
      const { colocations } = configurationOf(cib);
      const other = primitives.find(
        (each) =>
          isLocalFilesystem(each) &&
          each.parameters.device === added.parameters.device &&
          !isKeptWith(colocations, serviceOf(added), serviceOf(each)),
      );
      if (other) return { subjects: [added.id, other.id], fix: `pcs resource disable ${added.id}` };
    }
  },

  'shared-activation'(attempt) {
    const { primitives } = attempt;
    const changed = attempt.configured(/^(Filesystem|LVM-activate)$/);

    for (const volume of primitives.filter(({ parameters }) => parameters.activation_mode === 'shared')) {
      const isOnIt = ({ parameters: { device } }: Primitive) =>
        activates(volume, device) && device?.endsWith(volume.parameters.lvname ?? '');
      const mount = primitives.filter(isLocalFilesystem).find(isOnIt);
      if (mount && (changed.includes(mount) || changed.includes(volume))) return { subjects: [volume.id, mount.id] };
    }
  },

  'no-activation'(attempt) {
    const device = attempt
      .configured(/^Filesystem$/)
      .map(({ parameters }) => parameters.device ?? '')
      .filter((path) => volumeGroupOf(path) && !/-part\d+$/.test(path) && isOnSharedDisk(attempt, path))
      .find((path) => !attempt.primitives.some((each) => activates(each, path)));
    return device ? { subjects: [device] } : undefined;
  },

  'java-home'(attempt) {
    const hasJava = (home?: string) => peekInode(attempt.machine, `${home}/bin/java`) !== undefined;
    const resource = attempt
      .configured(/^tomcat$/)
      .find((each) => each.class === 'ocf' && !hasJava(each.parameters.java_home));
    const home = resource && ['/usr/lib/jvm/jre', '/usr/lib/jvm/default-java'].find(hasJava);
    if (!resource || !home) return;

    const { id, parameters } = resource;
    return {
      subjects: [`${parameters.java_home} → ${home}`],
      fix: `pcs resource update ${id} java_home=${home} && pcs resource cleanup ${id}`,
    };
  },

  'colocation-loop'(attempt) {
    const { cib, status } = attempt;
    const [, group] = attempt.typed(/^pcs resource (?:group add|create .*group) (\S+)/);
    if (!cib || !group || status !== 0) return;

    const members = attempt.primitives.filter(({ parents }) => parents.includes(group)).map(({ id }) => id);
    for (const { name, attributes } of walk(cib)) {
      const { id = '', rsc = '', 'with-rsc': leader = '', score } = attributes;
      const isBackwards = members.includes(rsc) && members.indexOf(rsc) < members.indexOf(leader);
      if (name === 'rsc_colocation' && score === 'INFINITY' && isBackwards)
        return { subjects: [id], fix: `pcs constraint delete ${id}` };
    }
  },

  'lifetime-months'(attempt) {
    const [, months] = attempt.typed(/^pcs resource (?:move|ban).* lifetime=(\d+M)( |$)/);
    return months && attempt.status === 0
      ? attempt.renaming((name) => (name === months ? `PT${name}` : undefined))
      : undefined;
  },
} satisfies Recognisers;
