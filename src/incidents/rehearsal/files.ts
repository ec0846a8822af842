import { baseName } from '../../machine/files';
import { joined, type Translated } from '../../text/translated';
import type { Rehearsal, RehearsalNote } from '../../world/rehearsal';
import type { ToolSetName } from '../../world/tool-set';
import { readClusterFiles } from '../files/cluster-files';
import type { GivenFile } from '../files/unpack';
import { type Pasted, unreadNotes } from '../pasted';
import { planRehearsal } from './plan';

/** A report holds hundreds of logs and older inputs, so only this many of them are named. */
const MEMBERS_MAX = 10;

/** Plans the copy of the newest CIB and corosync.conf among the files. Throws IncidentError and RehearsalError. */
export async function planOfFiles(given: readonly GivenFile[], tools?: ToolSetName): Promise<Rehearsal> {
  const { cib, corosyncConf, pasted, usesCrm, unused } = await readClusterFiles(given);
  const chosen = unused.filter(({ isFromArchive }) => !isFromArchive).map(({ path }) => path);
  const members = [...new Set(unused.filter(({ isFromArchive }) => isFromArchive).map(({ path }) => baseName(path)))];
  const more = members.length > MEMBERS_MAX ? [`(+${members.length - MEMBERS_MAX})`] : [];
  const plan = planRehearsal({
    tools,
    usesCrm,
    cib: cib.text,
    time: cib.time,
    corosyncConf: corosyncConf?.text ?? null,
    unused: [...chosen, ...members.slice(0, MEMBERS_MAX), ...more],
  });
  return { ...plan, notes: [...textNotes(pasted), ...plan.notes] };
}

function textNotes(pasted: Pasted): RehearsalNote[] {
  if (!pasted.cib) return [];
  const omission = (topic: string, ...texts: Translated[]) => ({
    kind: 'omission' as const,
    topic,
    text: joined(...texts),
  });
  return [
    ...(pasted.gaps.length > 0 ? [omission('incomplete-text', ...pasted.gaps)] : []),
    omission('text', ...pasted.caveats, ...unreadNotes(pasted)),
  ];
}
