import type { Rehearsal } from '../../world/rehearsal';
import { readClusterFiles } from '../incident/files/cluster-files';
import type { GivenFile } from '../incident/files/unpack';
import { planRehearsal } from './plan';

/** Plans the copy of the newest CIB and corosync.conf among the files. Throws IncidentError and RehearsalError. */
export async function planOfFiles(given: readonly GivenFile[]): Promise<Rehearsal> {
  const { cib, corosyncConf } = await readClusterFiles(given);
  return planRehearsal({ cib: cib.text, time: cib.time, corosyncConf: corosyncConf?.text ?? null });
}
