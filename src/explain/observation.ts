/** What was seen of a failure, and the command that shows it. */

import { type Cause, type Command, nativeIn } from '../analysis/diagnosis/cause';
import { clustersOf } from '../analysis/facts/clusters';
import { primitivesIn } from '../analysis/facts/primitives';
import { selectedResources } from '../analysis/facts/selected-resources';
import { recover } from '../kernel/expected-errors';
import { entryOf } from '../kernel/records';
import type { Behaviour, Check, Trial } from '../lab/format/model';
import type { Failure } from '../lab/grading/failure';
import { withMachines } from '../lab/grading/machine-references';
import { quoteIfNeeded } from '../shell/bash/quote';
import { MistakeError } from '../text/mistake';
import { joined, type Translated } from '../text/translated';
import type { World } from '../world/world';
import { namesIn, renamed } from './edits/tokens';
import { MESSAGES } from './messages';
import type { Standing } from './subject';

/** A check is often made for each machine, and the first that fails needn't be the one at fault. So all are named. */
export function seenOf({ reason }: Failure, standing: Standing, world: World): Translated {
  const machines = Object.keys(world.machines);
  const [named, another] = machines.filter((name) => namesIn(reason.en).includes(name));
  if (named === undefined || another !== undefined) return reason;
  const reasons = [...standing.values()].map((failure) => failure?.reason.en);
  const others = machines.filter((name) => name !== named && reasons.includes(renamed(reason.en, named, name)));
  return others.length > 0 ? joined(reason, MESSAGES.sameOn(others.join(', '))) : reason;
}

/** If the failure names a resource, causes about the others of its group are left out: those only follow from it. */
export async function diagnosisOf({ symptom, reason }: Failure, world: World): Promise<Cause[]> {
  const causes = symptom ? await (await import('../analysis/diagnosis/index')).diagnose(world, symptom) : [];
  const primitives = clustersOf(world).flatMap(({ cib }) => primitivesIn(cib).map(({ id }) => id));
  const named = namesIn(reason.en).filter((name) => primitives.includes(name));
  const isGroup = symptom?.kind === 'resource' && !primitives.includes(symptom.resource);
  return causes.filter(({ resource }) => !isGroup || !resource || named.length === 0 || named.includes(resource));
}

/** After another mistake, a resource is kept off nodes as a mere consequence. */
export const directDiagnosisOf = async (failure: Failure, world: World): Promise<Cause[]> =>
  (await diagnosisOf(failure, world)).filter(({ kind }) => kind !== 'banned' && kind !== 'colocated');

/** The commands that show what a condition reads, by the function or fact that it uses. */
const LOOKS: readonly (readonly [RegExp, string])[] = [
  [/\bfile\([^,]+, *['"]([^'"]+)['"]\)/, 'cat $1'],
  [/\bfile\([^,]+, *['"]([^'"]+)\/['"] \+/, 'ls $1'],
  [/^machines\.[\w-]+\.cluster\.configured$/, 'ls -l /etc/corosync/corosync.conf'],
  [/\.units(?:\.|\[['"])([\w@-]+)/, 'systemctl status $1'],
  [/\blvm\([^)]*\)\.systemId/, 'lvm systemid'],
  [/\blvm\(.*\.lvs\b/, 'lvs'],
  [/\blvm\(/, 'vgs --foreign -o +systemid'],
  [/\.target\.saved\b/, 'cat /etc/target/saveconfig.json'],
  [/\.target\b/, 'targetcli ls'],
  [/\.initiator\.name\b(?!.*\.sessions)/, 'cat /etc/iscsi/initiatorname.iscsi'],
  [/\.(iscsi|initiator)\b/, 'iscsiadm -m session'],
  [/\bhttpd\(/, "grep -rv '^ *#' /etc/httpd/conf/httpd.conf /etc/httpd/conf.d"],
  [/\bdrbd\.options\b/, 'drbdadm dump'],
  [/\bdrbd\b/, 'drbdadm status'],
  [/\bfirewall/, 'firewall-cmd --list-all'],
  [/\bmounts\b/, 'findmnt'],
  [/\b(preference|colocated|ordered)\(/, 'pcs constraint'],
  [/\.(votes|quorum|quorumOptions)\b/, 'corosync-quorumtool'],
  // Beside these, quorum is only a precondition, and the CIB is read for what has happened.
  [/^(?=.*\.cluster\.quorate\b(?! \?)).*(node_state|\.online\b|\.addresses\b).*/s, 'pcs status --full'],
  // `quorate ? a : b` only chooses the node to ask.
  [/\bquorate\b(?! \?)/, 'corosync-quorumtool'],
  [/\b(cib|property|option|meta|parameter)\(|\.parameters\b/, 'pcs config'],
  [/\b(resources?|runs)\(|\.cluster\b/, 'pcs status --full'],
];

/** What was seen only in a copy, such as a failed takeover, has no command. */
function behaviourLook(behaviour: Behaviour, { isLasting }: Failure, node: string | undefined): Command | undefined {
  const { servedAt, admits, startsBefore, mayRun, running, works } = behaviour;
  if (servedAt && /^https?:/.test(servedAt.address) && !servedAt.from.includes('('))
    return { machine: servedAt.from, text: `curl -i -m 10 ${quoteIfNeeded(servedAt.address)}` };
  if (admits && !admits.machine.includes('('))
    return { machine: admits.machine, text: `firewall-cmd ${isLasting ? '--permanent ' : ''}--list-all` };

  if (node === undefined) return undefined;
  if (startsBefore || mayRun) return { machine: node, text: 'pcs config' };
  return running || works ? { machine: node, text: 'pcs status --full' } : undefined;
}

/** A real command that shows why a check fails. A probe isn't one if it changes something, or its quoting is the author's. */
export async function lookAt(check: Check | Trial, failure: Failure, world: World): Promise<Command | undefined> {
  const look = await findLook(check, failure, world);
  return look && nativeIn(world, look);
}

async function findLook(check: Check | Trial, failure: Failure, world: World): Promise<Command | undefined> {
  const look = failure.look ?? (await directDiagnosisOf(failure, world)).find((cause) => cause.look)?.look;
  if (look || !('behaviour' in check)) return look;
  const { probe, behaviour, expression } = check;
  const node = clustersOf(world)[0]?.machine.name;
  if (behaviour) return behaviourLook(behaviour, failure, node);
  if (probe) {
    const isPlain = /^[\w ./:=@+-]{1,80}$/.test(probe.run) && !/^(test|\[) | -q\w* /.test(probe.run) && !probe.user;
    const command = () => ({ machine: withMachines(probe.machine, world), text: probe.run });
    return isPlain ? recover(MistakeError, undefined, command) : undefined;
  }
  // No listing of volumes shows a file system's superblock.
  if (expression?.includes('.superblock')) return undefined;

  const named = expression?.match(/[\w-]+/g)?.find((word) => entryOf(world.machines, word)?.power === 'running');
  for (const [pattern, command] of LOOKS) {
    const match = pattern.exec(expression ?? '');
    if (!match) continue;
    // A condition may compare the facts of two machines.
    const owner = /\bmachines\.([\w-]+)\.?$/.exec(match.input.slice(0, match.index))?.[1];
    const resource = /^file\(runs\('([\w-]+)'/.exec(match[0])?.[1];
    const holder = resource ? selectedResources(world, resource)[0]?.machines[0] : undefined;
    const machine = owner ?? holder ?? named ?? node;
    if (machine !== undefined) return { machine, text: match[0].replace(pattern, command) };
  }
  return undefined;
}
