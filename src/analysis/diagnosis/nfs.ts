import { normalizePath, peekInode } from '../../machine/files';
import { graftAt, isUnder } from '../../storage/mounts';
import { type Primitive, select } from '../facts/primitives';
import { type Cause, on } from './cause';
import { nearPath } from './near-names';
import { missingOrder, noSuchThing, type Start } from './start';

/** Why an exportfs resource can't start on a machine. */
export function exportCauses(start: Start): Cause[] {
  const directories = (start.primitive.parameters.directory ?? '').match(/\S+/g) ?? [];
  return directories.flatMap((directory) => directoryCauses(start, directory));
}

const mountPointOf = ({ parameters }: Primitive) => normalizePath(parameters.directory ?? '/');

function directoryCauses(start: Start, directory: string): Cause[] {
  const { cluster, primitive, machine } = start;
  const filesystem = select(cluster.cib, 'Filesystem').find((each) => isUnder(directory, mountPointOf(each)));
  const unordered = missingOrder(start, filesystem);
  if (unordered.length > 0) return unordered;
  // A directory on shared storage can only be seen on the node that has mounted it.
  const holder = filesystem
    ? cluster.nodes.find((node) => node.online && graftAt(node.machine, mountPointOf(filesystem)))?.machine
    : machine;
  if (!holder || peekInode(holder, directory)) return [];
  const isOnly = directory === primitive.parameters.directory;
  const near = isOnly ? nearPath(holder, directory) : undefined;
  const cause = {
    ...noSuchThing('no-directory', { primitive, machine: holder }, 'directory', near),
    subject: directory,
    look: on(holder, `ls -ld ${directory}`),
  };
  // An empty local directory would let the export start, without the data that it is meant to serve.
  if (near !== undefined || !filesystem) return [cause];
  return [{ ...cause, fix: on(holder, `mkdir -p ${directory} && pcs resource cleanup ${primitive.id}`) }];
}
