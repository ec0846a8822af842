import { createPatch } from '../../../../pacemaker/cib/patch';
import { hostMapIn } from '../../../../pacemaker/fencer/hosts';
import { deviceDigests } from '../../../../pacemaker/scheduler/plan/device-digests';
import { readStatus } from '../../../../pacemaker/scheduler/state';
import { digestTask, parameterDigest } from '../../../../pacemaker/scheduler/state/status/digests';
import { readEntry } from '../../../../pacemaker/scheduler/state/status/operation-log';
import type { Element } from '../../../../world/xml';
import { childNamed, copyElement, walk } from '../../../../xml/walk';
import { plural } from '../../../kit/text';
import { applyOperation, LIVE } from '../cib/apply';
import { IdMaker } from '../cib/ids';
import { setPair, valueIn } from '../cib/nvset';
import type { Pcs } from '../context';
import { localConf } from '../corosync-conf';
import { compareText, error, quoteList } from '../reports';
import { findResource, isStonith, notFound } from '../resource/find';
import { whereRunning } from '../resource/running';
import { PcsUsageError } from '../router';
import { askHosts, contactReport } from '../rpc/client';
import { readKnownHosts } from '../rpc/hosts';
import { groupByKeywords, wordsOf } from '../text';
import { unfenceDisks } from './unfence-disks';

/** Agents that keep nodes from disks by reservations. */
const AGENTS = ['fence_mpath', 'fence_scsi'];
const KEYWORDS = ['set', 'add', 'remove', 'delete'];

interface Change {
  readonly id: string;
  /** Null: some are added or removed. */
  readonly all: readonly string[] | null;
  readonly added: readonly string[];
  readonly removed: readonly string[];
}

function readChange(args: readonly string[]): Change {
  const [id, ...words] = args;
  if (id === undefined || words.length === 0) throw new PcsUsageError();
  const groups = groupByKeywords(words, KEYWORDS);
  for (const keyword of KEYWORDS)
    if ((groups.get(keyword)?.length ?? 0) > 1) throw new PcsUsageError(`'${keyword}' cannot be used more than once`);
  const given = KEYWORDS.filter((keyword) => groups.has(keyword));
  const isWrong =
    given.length === 0 ||
    (given.includes('set') && given.length > 1) ||
    given.some((keyword) => wordsOf(groups, keyword).length === 0);
  if (wordsOf(groups, '').length > 0) throw new PcsUsageError();
  if (isWrong)
    throw new PcsUsageError(
      null,
      'You must specify either list of set devices or at least one device for add or delete/remove devices',
      true,
    );
  return {
    id,
    all: groups.has('set') ? wordsOf(groups, 'set') : null,
    added: wordsOf(groups, 'add'),
    removed: [...wordsOf(groups, 'delete'), ...wordsOf(groups, 'remove')],
  };
}

function* problems({ id, added, removed }: Change, present: readonly string[]): Generator<string> {
  const named = (disks: string[]) =>
    `${plural(disks, 'device')} ${quoteList(disks)}, ${plural(disks, 'it is', 'they are')}`;
  const twice = [added, removed].flatMap((list) => list.filter((disk, at) => list.indexOf(disk) < at));
  const there = added.filter((disk) => present.includes(disk));
  const absent = removed.filter((disk) => !present.includes(disk));
  const both = added.filter((disk) => removed.includes(disk));
  if (twice.length > 0)
    yield `Devices to add or remove must be unique, duplicate devices: ${quoteList(new Set(twice))}`;
  if (there.length > 0) yield `Cannot add ${named(there)} already present in stonith resource '${id}'`;
  if (absent.length > 0) yield `Cannot remove ${named(absent)} not present in stonith resource '${id}'`;
  if (both.length > 0)
    yield `${plural(both, 'Device')} cannot be added and removed at the same time: ${quoteList(both)}`;
  if (added.length === 0 && removed.length > 0 && present.every((disk) => removed.includes(disk)))
    yield `Cannot remove all devices from stonith resource '${id}'`;
}

/** Makes the status look as if the device had been started, and the nodes unfenced, with its new disks: so nothing restarts. */
function renewDigests(cib: Element, id: string, now: number): void {
  const cluster = readStatus(copyElement(cib), now);
  const device = cluster.resource(id);
  for (const state of childNamed(cib, 'status')?.children ?? []) {
    const node = cluster.node(state.attributes.uname ?? '');
    if (!node || device?.kind !== 'primitive') continue;
    const { all, secure } = deviceDigests(cluster, node);
    for (const { name, attributes, children } of walk(state)) {
      if (attributes.name === '#digests-all') attributes.value = all;
      if (attributes.name === '#digests-secure') attributes.value = secure;
      if (name !== 'lrm_resource' || attributes.id !== id) continue;
      for (const entry of children.map(readEntry))
        entry.xml.attributes['op-digest'] = parameterDigest(
          cluster.digestParameters(device, digestTask(entry), entry.intervalMs, node),
        );
    }
  }
}

/** Has every node register with the disks that are new to a device. */
async function registerNodes(
  pcs: Pcs,
  device: Element,
  old: readonly string[],
  disks: readonly string[],
): Promise<void> {
  const agent = device.attributes.type ?? '';
  const kept = disks.filter((disk) => old.includes(disk));
  const added = disks.filter((disk) => !old.includes(disk));
  const keys = hostMapIn(
    agent === 'fence_mpath' ? valueIn(childNamed(device, 'instance_attributes'), 'pcmk_host_map') : '',
  );
  const hosts = localConf(pcs).nodes.map(({ name }) => name);
  const answers = await askHosts(pcs, readKnownHosts(pcs), hosts, async (node) =>
    added.length === 0 ? null : unfenceDisks(node, { agent, plug: keys.get(node.host) ?? node.host, kept, added }),
  );
  for (const { host, contact, value } of answers) {
    if (contact.kind !== 'connected') pcs.report(contactReport(host, contact, pcs.options.has('--skip-offline'), true));
    else if (value) pcs.report({ ...value, context: host });
  }
  pcs.stopOnErrors();
}

/** `pcs stonith update-scsi-devices`: other disks for a device that fences by reservations. */
export async function updateScsiDevices(pcs: Pcs, args: string[]): Promise<void> {
  const change = readChange(args);
  const { id, all, added, removed } = change;
  const cib = await pcs.cib();
  const before = copyElement(cib);
  const resource = findResource(cib, id);
  if (!resource) {
    pcs.stopOnErrors(notFound(cib, id, ['primitive']));
    return;
  }
  if (!isStonith(resource) || !AGENTS.includes(resource.attributes.type ?? '')) {
    const type = resource.attributes.type ?? '';
    const what = `Resource '${id}' is not a stonith resource or its type '${type}' is not supported for devices update`;
    pcs.stopOnErrors(error(`${what}. Supported types: ${quoteList(AGENTS)}`));
  }
  const refuse = (reason: string, instead = false) => {
    const hint = instead ? ", please use command 'pcs stonith update' instead" : '';
    pcs.stopOnErrors(error(`Unable to perform restartless update of scsi devices: ${reason}${hint}`));
  };
  const options = childNamed(resource, 'instance_attributes');
  const present = valueIn(options, 'devices');
  if (!options || present === undefined) {
    refuse(`no devices option configured for stonith device '${id}'`);
    return;
  }
  const old = present.split(',').filter((disk) => disk !== '');
  for (const problem of problems(change, old)) pcs.report(error(problem));
  pcs.stopOnErrors();
  const nodes = [...(await whereRunning(pcs, id)).values()].flat();
  if (nodes.length === 0) refuse(`resource '${id}' is not running on any node`, true);
  if (nodes.length > 1) refuse(`resource '${id}' is running on more than 1 node`);
  const kept = old.filter((disk) => !removed.includes(disk));
  const disks = [...new Set(all ?? [...kept, ...added])].sort(compareText);
  setPair(options, 'devices', disks.join(','), new IdMaker(cib));
  renewDigests(cib, id, pcs.process.world.epoch + pcs.process.world.now);
  await registerNodes(pcs, resource, old, disks);
  const input = createPatch(before, cib, { withoutVersions: true });
  if (input) applyOperation(pcs.process, LIVE, { kind: 'patch', input });
}
