/** What students could be asked to achieve without any fault. */
import { machineRunning } from '../../analysis/facts/selected-resources';
import { worldFacts } from '../../analysis/facts/world-facts';
import type { Baseline } from '../../analysis/stress/baseline';
import { votersOf } from '../../analysis/stress/faults';
import { isRestricted } from '../../analysis/stress/restrictions';
import { machinesOf } from '../../analysis/stress/topology';
import { entryOf } from '../../kernel/records';
import type { CheckFile } from '../../lab/format/schema';
import { isDatabase } from '../../lab/grading/kept/files';
import { filesBelow } from '../../machine/file-tree';
import type { Translated } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { uniqueId } from '../lab-yaml';
import * as cel from './conditions';
import { DEMANDS, OUTCOMES } from './messages';
import { selectorOf, type WatchedService } from './services';
import { type ChecksCandidate, isPreferred, type Subject } from './subject';

interface RestCandidate extends ChecksCandidate {
  readonly id: string;
  /** What is seen in a cluster that misses it. */
  readonly missed: Translated;
  /** Its failure names the cause. */
  readonly isTelling?: boolean;
}

/** Enough to tell the data from a file system that was made again. */
const FILES_MAX = 4;
const CHARACTERS_MAX = 80;

const offered =
  (demanded: RestCandidate['demanded']) =>
  (id: string, text: Translated, checks: readonly CheckFile[], missed: Translated): RestCandidate => ({
    id,
    text,
    demanded,
    checks,
    missed,
  });

const always = offered('always');
const ifChanged = offered('if-changed');

const mirrorsIn = ({ machines }: World) =>
  Object.values(machines).filter(({ drbd, power }) => drbd && power === 'running');

export function mirrorChecks({ world }: Baseline): CheckFile[] {
  const machines = mirrorsIn(world);
  const resources = new Set(machines.flatMap(({ drbd = {} }) => Object.keys(drbd)));

  return [...resources].map((resource) => {
    const peers = machines.flatMap(({ name, drbd }) => (entryOf(drbd, resource) ? name : []));
    return { holds: cel.isMirrored(peers, resource) };
  });
}

export const quorumDeviceChecks = (baseline: Baseline): CheckFile[] =>
  baseline.topology.quorumDevices.length > 0 ? [{ holds: cel.haveDeviceVote(votersOf(baseline)) }] : [];

/** In the kernel and in the files. Protocol C is also the default, so it needn't be written anywhere. */
function protocolChecks({ world }: Baseline): CheckFile[] {
  const machines = mirrorsIn(world).map(({ name }) => name);
  const run = "! drbdadm dump all | grep -E 'protocol[[:space:]]+[AB];'";
  const saved = machines.map((machine) => ({ probe: { machine, run } }));

  return machines.length > 0 ? [{ holds: cel.areSynchronous(machines) }, ...saved] : [];
}

/** The nodes that the author allows the service on can take it over, and no others can. */
export function takeoverChecks(service: WatchedService, baseline: Baseline): RestCandidate | undefined {
  const { nodes } = baseline.topology;
  const cluster = nodes.find(({ machine }) => machine === service.holder)?.cluster;
  if (cluster === undefined) return undefined;

  const all = nodes.flatMap((node) => (node.cluster === cluster ? node.machine : []));
  const on = all.filter((machine) => !isRestricted(baseline, service.id, machine));
  if (on.length === 0) return undefined;

  const only = on.length < all.length;

  return {
    id: uniqueId(`takeover ${service.id}`, []),
    text: only ? DEMANDS.movesOnlyTo(service.name, on) : DEMANDS.takesOver(service.name),
    demanded: 'if-changed',
    checks: [{ takesOver: { resource: service.selector, on, ...(only && { only }) } }],
    missed: only ? OUTCOMES.otherNodes : OUTCOMES.noTakeover,
    isTelling: true,
  };
}

function diskChecks({ world, topology }: Baseline): CheckFile[] {
  const conditions = machinesOf(topology, world).flatMap(({ name }) => {
    const count = entryOf(worldFacts(world).machines, name)?.initiator.disks.length ?? 0;
    return count > 0 ? cel.hasDisks(name, count) : [];
  });

  return conditions.length > 0 ? [{ holds: conditions.join(' && ') }] : [];
}

/** Files that the repair itself wrote are left out, since students can't know their text. */
function dataChecks({ mount, repaired, repair }: Subject): CheckFile[] {
  if (!mount) return [];

  const holder = entryOf(repaired.world.machines, mount.holder) as Machine;
  const typed = repair.steps.map(({ command }) => command).join('\n');
  const conditions = [...filesBelow(holder, mount.directory, (below) => isDatabase(holder, mount.directory + below))]
    .map(([below, { content }]) => ({
      path: mount.directory + below,
      text: content.trimEnd().slice(0, CHARACTERS_MAX),
    }))
    .filter(({ text }) => text !== '' && !typed.includes(text.split('\n')[0] as string) && !text.includes('{{'))
    .slice(0, FILES_MAX)
    .map(({ path, text }) => cel.fileStartsWith(mount.selector, path, text));

  return conditions.length > 0 ? [{ holds: conditions.join(' && ') }] : [];
}

function placement(service: WatchedService, subject: Subject): RestCandidate[] {
  const { id, name, selector, holder } = service;
  if (holder === undefined || !isPreferred(service, holder, subject.repaired.world, subject)) return [];

  const checks = [{ holds: cel.runsOn(selector, holder) }];
  return [ifChanged(uniqueId(`place ${id}`, []), DEMANDS.runsOn(name, holder), checks, OUTCOMES.elsewhere)];
}

/** The gravest come first, since the first that the broken cluster misses names its outcome. */
export function restCandidates(subject: Subject): RestCandidate[] {
  const { repaired, services } = subject;
  const { world, topology } = repaired;
  const voters = votersOf(repaired);
  const selectors = new Set(topology.primitives.map((primitive) => selectorOf(primitive, world)));
  const running = [...selectors].flatMap((each) =>
    machineRunning(world, each) === undefined ? [] : { running: each },
  );
  const resources = running.length < selectors.size ? DEMANDS.neededResources : DEMANDS.resources;
  const ifClustered = (check: CheckFile) => (voters.length > 0 ? [check] : []);

  return [
    ifChanged('quorum', DEMANDS.quorum, ifClustered({ holds: cel.HAS_QUORUM }), OUTCOMES.noQuorum),
    ...services.map(({ id, name, text, check }) =>
      always(uniqueId(`service ${id}`, []), text, [check], OUTCOMES.missing(name)),
    ),
    always('online', DEMANDS.online, ifClustered({ holds: cel.areOnline(voters) }), OUTCOMES.offline),
    always('quorum-device', DEMANDS.deviceVotes, quorumDeviceChecks(repaired), OUTCOMES.noDeviceVote),
    always('resources', resources, running, OUTCOMES.stopped),
    always('mirror', DEMANDS.mirrored, mirrorChecks(repaired), OUTCOMES.notMirrored),
    ifChanged('protocol', DEMANDS.synchronous, protocolChecks(repaired), OUTCOMES.asynchronous),
    always('disks', DEMANDS.disks, diskChecks(repaired), OUTCOMES.noDisk),
    always('data', DEMANDS.data, dataChecks(subject), OUTCOMES.noData),
    {
      ...always('fencing', DEMANDS.fenceable, ifClustered({ fenceable: 'all' }), OUTCOMES.unfenceable),
      isTelling: true,
    },
    ...services.flatMap((service) => [...placement(service, subject), takeoverChecks(service, repaired) ?? []].flat()),
  ];
}
