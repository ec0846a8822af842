import { normalizePath, peekInode } from '../../machine/files';
import { graftAt } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import type { Cluster } from '../facts/clusters';
import { startsBefore } from '../facts/ordering';
import { type Primitive, select } from '../facts/primitives';
import { type Cause, on } from './cause';
import { nearPath } from './near-names';
import { cannotStart, noSuchThing } from './parameters';

/** Why an exportfs resource can't start on a machine. */
export function exportCauses(cluster: Cluster, primitive: Primitive, machine: Machine): Cause[] {
  const directories = (primitive.parameters.directory ?? '').match(/\S+/g) ?? [];
  return directories.flatMap((directory) => directoryCauses(cluster, primitive, machine, directory));
}

const mountPointOf = ({ parameters }: Primitive) => normalizePath(parameters.directory ?? '/');

function directoryCauses(cluster: Cluster, primitive: Primitive, machine: Machine, directory: string): Cause[] {
  const filesystem = select(cluster.cib, 'Filesystem').find((each) =>
    `${directory}/`.startsWith(`${mountPointOf(each)}/`),
  );
  if (filesystem && !startsBefore(cluster.cib, filesystem.id, primitive.id)) {
    const why = {
      ko: `내보낼 디렉터리를 마운트하는 ${filesystem.id} 리소스가 먼저 시작한다는 보장이 없습니다.`,
      en: `Nothing makes it wait for ${filesystem.id}, which mounts the exported directory.`,
    };
    return [cannotStart('missing-order', primitive, machine, why)];
  }
  // A directory on shared storage can only be seen on the node that has mounted it.
  const holder = filesystem
    ? cluster.nodes.find((node) => node.online && graftAt(node.machine, mountPointOf(filesystem)))?.machine
    : machine;
  if (!holder || peekInode(holder, directory)) return [];
  const isOnly = directory === primitive.parameters.directory;
  const near = isOnly ? nearPath(holder, directory) : undefined;
  const cause = {
    ...noSuchThing('no-directory', primitive, holder, 'directory', near),
    look: on(holder, `ls -ld ${directory}`),
  };
  // An empty local directory would let the export start, without the data that it is meant to serve.
  if (near !== undefined || !filesystem) return [cause];
  return [{ ...cause, fix: on(holder, `mkdir -p ${directory} && pcs resource cleanup ${primitive.id}`) }];
}
