import { hasStandIn } from '../../agents/stand-ins/choice';
import { hostNames } from '../../pacemaker/fencer/hosts';
import { levelsFor } from '../../pacemaker/fencer/topology';
import type { PacemakerMachine } from '../../pacemaker/peers';
import type { World } from '../../world/world';
import { fencingDisabled, NO_FENCE_DEVICE } from '../causes/catalog';
import { type Cluster, type ClusterNode, findNode, shortName } from '../facts/clusters';
import { type Primitive, select } from '../facts/primitives';
import { mayCover } from '../review/cib/fence-coverage';
import { type Cause, causeOn, on } from './cause';
import { firstCure } from './experiment';
import { deviceCauses, hostMapOf, plugCauses, withMapping } from './fence-device';
import { FENCE_FLAW_ADVICE, type FenceFlaw, fenceFlawsOf } from './fence-methods';
import { peersOf, tryFencing } from './fence-trial';
import { nearName } from './near-names';
import { placementCauses } from './placement';
import { unusedSbd } from './sbd';
import { update } from './start';

/** Why a node can't be fenced safely. Empty if fencing it works in a copy of the world, and no fallback does harm. */
export async function fencingCauses(world: World, name: string): Promise<Cause[]> {
  const found = findNode(world, name);
  if (!found) return [];
  const { cluster, node } = found;
  const outcome = await tryFencing(world, cluster, node);
  if (outcome.is === 'fenced')
    return (await fenceFlawsOf(world, cluster, node)).map((flaw) => flawCause(cluster, flaw));
  const devices = select(cluster.cib, 'stonith');
  const fencesByWatchdog = cluster.machine.sbd && !unusedSbd(cluster);
  if (devices.length === 0 && !fencesByWatchdog) return [noFenceDevice(cluster)];
  if (outcome.is === 'disabled')
    return [causeOn(cluster.machine, { kind: 'fencing-disabled', ...fencingDisabled(true), look: 'pcs property' })];
  if (devices.length === 0) return [];

  const levels = levelsFor(cluster.machine as PacemakerMachine, node.name)?.flat();
  const covering = devices.filter(({ parameters }) => mayCover(parameters, node));
  if (covering.length === 0) return [await notCovered(world, cluster, node, devices)];
  const capable = covering.filter(({ id }) => levels?.includes(id) ?? true);
  if (capable.length === 0) return [notInLevels(cluster, node, covering)];
  const causes: Cause[] = [];
  for (const device of capable) causes.push(...(await failureOf(world, cluster, node, device)));
  // Other devices exist for the day that the BMC has no power, so their failure is the one to repair.
  const rank = ({ kind }: Cause) => Number(kind === 'bmc-unpowered');
  if (causes.length > 0) return causes.toSorted((a, b) => rank(a) - rank(b));
  // A list may spell the node in a way that the fencer doesn't accept.
  const misspelt = await notCovered(world, cluster, node, capable);
  return misspelt.fix ? [misspelt] : [];
}

const flawCause = ({ machine }: Cluster, { target, devices, victim, text }: FenceFlaw): Cause => ({
  kind: victim ? 'wrong-machine' : 'fence-device-pretends',
  subject: `${devices}@${target}`,
  resource: devices[0],
  machine: target,
  text,
  cure: FENCE_FLAW_ADVICE.cure,
  look: on(machine, 'pcs stonith config'),
});

async function failureOf(world: World, cluster: Cluster, target: ClusterNode, device: Primitive): Promise<Cause[]> {
  const obstacles = peersOf(cluster, target).map((peer) => ({
    peer,
    causes: placementCauses(world, cluster, device.id, peer).filter(
      ({ kind }) => kind === 'banned' || kind === 'colocated' || kind === 'disabled',
    ),
  }));
  const usable = obstacles.filter(({ causes }) => causes.length === 0);
  if (usable.length === 0) {
    const text = {
      ko: `${target.machine.name} 이외의 온라인 노드 가운데 펜스 장치(${device.id})를 사용할 수 있는 노드가 없습니다.`,
      en: `No online node other than ${target.machine.name} may use the fence device ${device.id}.`,
    };
    const look = on(cluster.machine, 'pcs status');
    return [
      { kind: 'device-unavailable', resource: device.id, text, look },
      ...obstacles.flatMap(({ causes }) => causes),
    ];
  }
  // The fencer of a rehearsal doesn't run the agent's program, so that has nothing to tell.
  for (const { peer } of usable.filter((each) => !hasStandIn(each.peer.machine, device))) {
    const start = { world, cluster, primitive: device, machine: peer.machine };
    const own = await deviceCauses(start);
    const causes = own.length > 0 ? own : await plugCauses(start, target);
    if (causes.length > 0) return causes;
  }
  return [];
}

export const noFenceDevice = (cluster: Cluster): Cause =>
  unusedSbd(cluster) ??
  causeOn(cluster.machine, { kind: 'no-fence-device', ...NO_FENCE_DEVICE, look: 'pcs stonith config' });

function notInLevels(cluster: Cluster, { name, machine }: ClusterNode, covering: readonly Primitive[]): Cause {
  const ids = covering.map(({ id }) => id).join(', ');
  return causeOn(cluster.machine, {
    kind: 'node-not-covered',
    machine: machine.name,
    ko: `${name}의 펜싱 레벨에 이 노드를 담당하는 장치가 없습니다. 레벨에 없는 장치(${ids})는 쓰이지 않습니다.`,
    en: `No device in the fencing levels of ${name} is responsible for it. Devices outside them (${ids}) are not used.`,
    look: 'pcs stonith level',
  });
}

/** No device lists the node. An entry that names no node at all was probably meant for it. */
async function notCovered(world: World, cluster: Cluster, node: ClusterNode, devices: Primitive[]): Promise<Cause> {
  const cause = causeOn(cluster.machine, {
    kind: 'node-not-covered',
    machine: node.machine.name,
    ko: `${node.name} 노드를 담당하는 펜스 장치가 없습니다.`,
    en: `No fence device is responsible for ${node.name}.`,
    look: 'pcs stonith config',
  });
  const names = cluster.nodes.map(({ name }) => name);
  const isMeant = (word: string) => shortName(word) === shortName(node.name) || nearName(word, names) === node.name;
  const isFenceable = async (after: World) => {
    const found = findNode(after, node.name);
    return found !== undefined && (await tryFencing(after, found.cluster, found.node)).is === 'fenced';
  };
  for (const device of devices) {
    const list = hostNames(device.parameters.pcmk_host_list ?? '');
    const listed = list.find((word) => !names.includes(word) && isMeant(word));
    const [mapped] =
      hostMapOf(device).find(([key, plug]) => !names.includes(key) && (isMeant(key) || plug === node.name)) ?? [];
    const stray = mapped ?? listed;
    if (stray === undefined) continue;
    const option = mapped === undefined ? 'pcmk_host_list' : 'pcmk_host_map';
    const value =
      mapped === undefined
        ? list.map((word) => (word === stray ? node.name : word)).join(',')
        : withMapping(device, [node], stray);
    const form =
      mapped === undefined ? { ko: '', en: '' } : { ko: ' 형식은 노드:플러그입니다.', en: ' The form is NODE:PLUG.' };
    return {
      ...cause,
      resource: device.id,
      text: {
        ko: `${cause.text.ko} ${device.id}의 ${option}에 적힌 이름(${stray})은 클러스터의 노드 이름이 아닙니다.${form.ko}`,
        en: `${cause.text.en} The ${option} of ${device.id} names ${stray}, which is not a node name in this cluster.${form.en}`,
      },
      fix: await firstCure(world, [update(cluster.machine, device, option, value)], isFenceable),
    };
  }
  const [only] = devices;
  if (!only || devices.length > 1 || only.parameters.pcmk_host_map === undefined) return cause;
  const extended = update(cluster.machine, only, 'pcmk_host_map', withMapping(only, [node]));
  return { ...cause, resource: only.id, fix: await firstCure(world, [extended], isFenceable) };
}
