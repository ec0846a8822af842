/** The check `stillWorks` and its trial: clients still get what they got when the lab began. */

import { lvmFacts } from '../../analysis/facts/lvm';
import { findResources } from '../../analysis/facts/primitives';
import { worldFacts } from '../../analysis/facts/world-facts';
import { addressClashes } from '../../analysis/judge/address-clashes';
import { problemText } from '../../analysis/judge/messages';
import { type Observation, observe, type ServiceState } from '../../analysis/judge/observe';
import { ask } from '../../analysis/judge/request';
import { addressesOf, directoriesOf, type Service } from '../../analysis/judge/services';
import { checkBaselineOf } from '../../analysis/stress/baseline';
import { entryOf } from '../../kernel/records';
import { Config } from '../../storage/lvm/config';
import { hasIntactImage, isPartial } from '../../storage/lvm/metadata';
import { scan } from '../../storage/lvm/scan';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Behaviour } from '../format/model';
import { originOf, startOf } from '../worlds/start-of';
import { complaintOf } from './client';
import type { Comparison, EarlierService, Failure } from './failure';
import { unwatched } from './invariants';

type StillWorks = NonNullable<Behaviour['stillWorks']>;

const MESSAGES = {
  suffers: (service: string): Translated => ({
    ko: `시작할 때 동작하던 ${service} 서비스에 문제가 생겼습니다.`,
    en: `${service} worked when you began, and no longer does.`,
  }),
  gone: { ko: '클러스터 구성에 없습니다.', en: "It is no longer in the cluster's configuration." },
  stopped: {
    ko: '이 클러스터가 어느 노드에서도 실행되고 있지 않습니다.',
    en: 'This cluster is not running on any node.',
  },
  disabled: (resource: string): Translated => ({
    ko: `${resource} 리소스가 비활성화되어 있습니다.`,
    en: `${resource} is disabled.`,
  }),
  lostAddress: (address: string): Translated => ({
    ko: `${address} 주소를 잃었습니다.`,
    en: `It has lost its address ${address}.`,
  }),
  lostDirectory: (directory: string): Translated => ({
    ko: `${directory} 디렉터리를 더 이상 마운트하지 않습니다.`,
    en: `It no longer mounts ${directory}.`,
  }),
  lostVolume: (volume: string): Translated => ({
    ko: `디스크에서 ${volume} 볼륨이 사라져 다시 시작할 수 없습니다.`,
    en: `Its volume ${volume} is gone from the disk, so it can't start again.`,
  }),
  allWork: (services: readonly string[]): Translated => ({
    ko: `시작할 때와 같이 동작합니다: ${services.join(', ')}`,
    en: `These work as they did when you began: ${services.join(', ')}.`,
  }),
  none: { ko: '시작할 때 동작하던 서비스가 없습니다.', en: 'No service was working when you began.' },
};

const disabledIn = ({ disabled, isDisabled, primitives }: Service) => [...disabled, ...(isDisabled ? primitives : [])];

/** Another service may answer at its address by chance, so what it is made of comes first. */
function lostPart(earlier: Service, now: Service): Translated | null {
  const disabled = disabledIn(now).find(({ id }) => earlier.primitives.some((each) => each.id === id));
  if (disabled) return MESSAGES.disabled(disabled.id);

  const address = addressesOf(earlier).find((each) => !addressesOf(now).includes(each));
  if (address) return MESSAGES.lostAddress(address);

  const directory = directoriesOf(earlier).find((each) => !directoriesOf(now).includes(each));
  return directory ? MESSAGES.lostDirectory(directory) : null;
}

/** The service's logical volumes that its node finds on the disks, as `vg/lv`. */
function volumesOf({ service, holders }: ServiceState, world: World): string[] {
  const [machine] = holders.flatMap((name) => entryOf(world.machines, name) ?? []);
  const groups = service.primitives.flatMap(({ parameters }) => parameters.vgname ?? []);
  if (!machine || groups.length === 0) return [];

  // Without readable settings, the machine has no volume groups and can't be scanned.
  const host = { world, machine };
  if (Object.keys(lvmFacts(host).vgs).length === 0) return [];

  // A group's other disks go on listing a volume whose own disk is gone.
  return scan(host, new Config(machine))
    .groups.filter(({ vg }) => groups.includes(vg.name))
    .flatMap((group) =>
      group.vg.lvs
        .filter((lv) => !isPartial(group, lv) || hasIntactImage(group, lv))
        .map((lv) => `${group.vg.name}/${lv.name}`),
    );
}

/** An active volume goes on working after its disk was given to another service, until it has to move. */
function lostVolume(earlier: readonly string[], now: readonly string[]): Translated | null {
  const volume = earlier.find((each) => !now.includes(each));
  return volume ? MESSAGES.lostVolume(volume) : null;
}

/** The judge takes a changed page or a removed server for the administrator's wish. Here the first answers count. */
function lostAnswer({ id }: Service, then: Observation, { world, services }: Observation): Translated | null {
  const answers = then.addresses.flatMap((each) => each.answers).filter(({ service }) => service === id);
  const configured = services.map(({ service }) => service);
  const [problem] = answers.flatMap(
    (answer) => ask(world, answer, configured, { ...answer, seen: undefined }).problem ?? [],
  );

  return problem ? problemText(problem) : null;
}

function complaintAbout(earlier: ServiceState, then: Observation, now: Observation): Translated | null {
  const { service } = earlier;
  const state = now.services.find((each) => each.service.id === service.id);
  if (!state) return MESSAGES.gone;

  const clashes = addressClashes(now.world);
  const own = clashes.find(({ address }) => addressesOf(state.service).includes(address));
  const changed = own?.text ?? lostPart(service, state.service);
  if (changed) return changed;

  const taken = clashes.find(({ owner }) => owner)?.text;
  const lost = lostVolume(volumesOf(earlier, then.world), volumesOf(state, now.world));
  // A node that has lost its target's address can't read its disks, which says nothing about what is on them.
  if (taken && lost) return taken;

  const complaint = complaintOf(state) ?? lost ?? lostAnswer(service, then, now);
  return complaint && taken ? joined(complaint, taken) : complaint;
}

/** The start, once it has settled, and those of its services that the check is about. */
async function servicesAtStart({ lab, except = [] }: StillWorks, world: World) {
  const { observation: then } = await checkBaselineOf(unwatched(await startOf(lab(), originOf(world))));
  const ended = except.flatMap(
    (selector) => findResources(then.world, selector)?.primitives.map(({ id, parents }) => parents[0] ?? id) ?? [],
  );
  const kept = then.services.filter(
    ({ service: { id, primitives } }) => !ended.includes(id) && primitives.some(({ type }) => type !== 'Dummy'),
  );
  return { then, kept };
}

async function earlierServices(check: StillWorks, world: World): Promise<EarlierService[]> {
  const { then, kept } = await servicesAtStart(check, world);
  const working = kept.filter(({ problem }) => !problem);

  const now = observe(world, then);
  return working.map((state) => ({ id: state.service.id, complaint: complaintAbout(state, then, now) }));
}

/** A cluster that runs nowhere shows no services at all. */
function stoppedClusters(world: World): string[] {
  const clusters = Object.values(worldFacts(world).machines).map(({ cluster }) => cluster);
  const running = clusters.filter(({ online }) => online.length > 0).map(({ name }) => name);
  const stopped = clusters.filter(({ configured, name }) => configured && !running.includes(name));
  return [...new Set(stopped.map(({ name }) => name))];
}

/** The services and clusters that are configured at the start but don't work, so that the check would overlook them. */
export async function downAtStart(check: StillWorks, world: World): Promise<{ id: string; reason: Translated }[]> {
  const { then, kept } = await servicesAtStart(check, world);
  const services = kept.flatMap((state) => {
    const [disabled] = disabledIn(state.service);
    const reason = disabled ? MESSAGES.disabled(disabled.id) : complaintOf(state);
    return reason ? { id: state.service.id, reason } : [];
  });

  return [...stoppedClusters(then.world).map((id) => ({ id, reason: MESSAGES.stopped })), ...services];
}

const complaintsOf = (services: readonly EarlierService[]): Translated[] =>
  services.flatMap(({ id, complaint }) => (complaint ? joined(MESSAGES.suffers(id), complaint) : []));

export async function earlierServiceFailure(check: StillWorks, world: World): Promise<Failure | null> {
  const [reason] = complaintsOf(await earlierServices(check, world));
  return reason ? { reason } : null;
}

export async function compareEarlierServices(check: StillWorks, present: World): Promise<Comparison> {
  const { world } = await checkBaselineOf(unwatched(present));
  const services = await earlierServices(check, world);
  const complaints = complaintsOf(services);
  const fine = services.length > 0 ? MESSAGES.allWork(services.map(({ id }) => id)) : MESSAGES.none;

  const isWorse = complaints.length > 0;
  return { isWorse, detail: isWorse ? joined(...complaints) : fine, services, moments: [world] };
}
