/** The files that describe a cluster as it last was, for building a copy of it. */

import { parentPath } from '../../machine/files';
import { IncidentError } from '../problems';
import { type Contents, contentsOf } from './contents';
import { type Input, inputsOf } from './inputs';
import { type GivenFile, type TextFile, unpack } from './unpack';

/** Nothing in them is masked, and the CIB has not been parsed yet. */
export interface ClusterFiles {
  /** The newest CIB or scheduler input. */
  readonly cib: Pick<Input, 'path' | 'text' | 'time' | 'hasStatus'>;
  readonly corosyncConf: Pick<TextFile, 'path' | 'text'> | null;
}

/** `unused` are all the other files, without their contents. Throws IncidentError. */
export async function readClusterFiles(
  given: readonly GivenFile[],
): Promise<
  ClusterFiles & Pick<Contents, 'pasted' | 'usesCrm'> & { unused: Pick<GivenFile, 'path' | 'isFromArchive'>[] }
> {
  const { files, errors } = await unpack(given);
  const contents = contentsOf(files);
  const found = clusterFilesOf(contents);
  if (!found)
    throw (
      errors[0] ??
      contents.errors[0] ??
      new IncidentError(contents.pasted.statuses.length > 0 ? 'status-text' : 'only-logs', given[0]?.path)
    );
  // An archive is represented by its members, if it has any that are read.
  const hasMembers = files.some(({ isFromArchive }) => isFromArchive);
  const unused = [...(hasMembers ? files : given), ...errors.map(({ file }) => ({ path: file, isFromArchive: false }))]
    .filter(({ path }) => path !== found.cib.path && path !== found.corosyncConf?.path)
    .map(({ path, isFromArchive }) => ({ path, isFromArchive }));
  return { ...found, pasted: contents.pasted, usesCrm: contents.usesCrm, unused };
}

/** Null if there is no CIB. */
export function clusterFilesOf({ cibs, corosyncConfs }: Contents): ClusterFiles | null {
  const cib = inputsOf(cibs).inputs.at(-1);
  return cib ? { cib, corosyncConf: newestConf(corosyncConfs, cib.path) } : null;
}

/** One that was chosen by itself, else the highest `config_version`, else the one that lies beside the CIB. */
export function newestConf(confs: readonly TextFile[], cibPath = ''): TextFile | null {
  const version = ({ text }: TextFile) => Number(/^\s*config_version:\s*(\d+)/m.exec(text)?.[1] ?? 0);
  const isBeside = ({ path }: TextFile) => Number(cibPath.startsWith(`${parentPath(path)}/`));
  const [newest] = confs.toSorted(
    (a, b) =>
      Number(a.isFromArchive) - Number(b.isFromArchive) ||
      version(b) - version(a) ||
      isBeside(b) - isBeside(a) ||
      b.time - a.time,
  );
  return newest ?? null;
}
