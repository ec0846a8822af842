import { baseName } from '../../machine/files';
import type { Rehearsal } from '../../world/rehearsal';
import type { ToolSetName } from '../../world/tool-set';
import { readClusterFiles } from '../files/cluster-files';
import type { GivenFile } from '../files/unpack';
import { planRehearsal } from './plan';

/** A report holds hundreds of logs and older inputs, so only this many of them are named. */
const MEMBERS_MAX = 10;

/** Plans the copy of the newest CIB and corosync.conf among the files. Throws IncidentError and RehearsalError. */
export async function planOfFiles(given: readonly GivenFile[], tools?: ToolSetName): Promise<Rehearsal> {
  const { cib, corosyncConf, unused } = await readClusterFiles(given);
  const chosen = unused.filter(({ isFromArchive }) => !isFromArchive).map(({ path }) => path);
  const members = [...new Set(unused.filter(({ isFromArchive }) => isFromArchive).map(({ path }) => baseName(path)))];
  const more = members.length > MEMBERS_MAX ? [`(+${members.length - MEMBERS_MAX})`] : [];
  return planRehearsal({
    tools,
    cib: cib.text,
    time: cib.time,
    corosyncConf: corosyncConf?.text ?? null,
    unused: [...chosen, ...members.slice(0, MEMBERS_MAX), ...more],
  });
}
