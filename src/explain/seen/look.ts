/** The command that shows why a check fails. */

import { type Command, nativeIn } from '../../analysis/diagnosis/cause';
import { experiment } from '../../analysis/diagnosis/experiment';
import { clustersOf } from '../../analysis/facts/clusters';
import { selectedResources } from '../../analysis/facts/selected-resources';
import { recover } from '../../kernel/expected-errors';
import { entryOf } from '../../kernel/records';
import type { Behaviour, Check, Trial } from '../../lab/format/model';
import type { Failure } from '../../lab/grading/failure';
import { withMachines } from '../../lab/grading/machine-references';
import { quoteIfNeeded } from '../../shell/bash/quote';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import { diagnosisOf } from './diagnosis';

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
  // Failures are recorded in the CIB, but not in its configuration.
  [/\bcib\(.*(fail-count-|@rc-code)/s, 'pcs status --full'],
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
  const visible = look && (await whereVisible(look, failure, world));
  return visible && nativeIn(world, visible);
}

/** These print the same on any node of the cluster. */
const OF_CLUSTER = /^pcs (status|config|constraint|resource|stonith|property)\b/;
const READS_DISKS = /^(lsblk -f$|(blkid|xfs_info|tunegfs2|dumpe2fs) )/;
const VOLUME = /\/dev\/(?!disk\/)[\w.-]+\/[\w.-]*\w/;

/** Moves a command to a machine on which it shows something. Undefined if there is none. */
async function whereVisible(look: Command, failure: Failure, world: World): Promise<Command | undefined> {
  const isOn = (name: string) => entryOf(world.machines, name)?.power === 'running';
  const nodes = clustersOf(world).flatMap((cluster) => cluster.nodes.map(({ machine }) => machine.name));
  const machines = [...new Set([look.machine, ...nodes])].filter(isOn);

  // A volume's file system shows only where the volume is active.
  const told = READS_DISKS.test(look.text) ? await diagnosisOf(failure, world) : undefined;
  const volume = told && VOLUME.exec([look.text, failure.reason.en, told[0]?.text.en].join(' '))?.[0];
  if (volume) {
    for (const machine of machines)
      if ((await experiment(world, { machine, text: `test -e ${volume}` }))?.status === 0) return { ...look, machine };
    return undefined;
  }

  if (isOn(look.machine)) return look;
  const [machine] = machines;
  return machine !== undefined && OF_CLUSTER.test(look.text) ? { ...look, machine } : undefined;
}

async function findLook(check: Check | Trial, failure: Failure, world: World): Promise<Command | undefined> {
  const look = failure.look ?? (await diagnosisOf(failure, world)).find((cause) => cause.look)?.look;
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
