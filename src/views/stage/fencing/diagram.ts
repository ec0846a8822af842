/** The fencing subject: every way to fence every node. */
import { type Site, sitesOf } from '../../../analysis/health/sites';
import { entryOf } from '../../../kernel/records';
import { configuredLevels } from '../../../pacemaker/fencer/topology';
import type { Machine } from '../../../world/machine';
import type { Millis } from '../../../world/time';
import type { World } from '../../../world/world';
import { byName } from '../../by-name';
import { fencesOf } from '../../fence-view';
import { type Diagram, type Mark, marks } from '../diagram';
import { activityOf } from './activity';
import { devicePath } from './device-path';
import { acrossLevels } from './levels';
import type { FencingMessages } from './messages';
import type { FencePath, PathHop } from './path-view';
import { callKey, type FenceCall, type Probe } from './probe';
import { watchdogPath } from './watchdog';
import { listedNodes, type Target, targetsOf, type Way } from './ways';

/** By `callKey`. Null stands for a call that can't be tried. */
export type Probes = ReadonlyMap<string, Probe | null>;

interface Drawing {
  readonly world: World;
  readonly t: FencingMessages;
  readonly probes: Probes;
  readonly target: Target;
  /** When the fencing was requested that the node has not yet come back from. */
  readonly since: Millis | undefined;
}

const allTargets = (world: World): Target[] =>
  sitesOf(world)
    .flatMap((site) => targetsOf(world, site))
    .sort((a, b) => byName(a.machine, b.machine));

/** A device outside its node's levels is never used, so nothing can be wrong with its path. */
function callOf({ node }: Target, way: Way, asker: Machine): FenceCall | undefined {
  const { device, action, timeoutMs, obstacle, level } = way;
  return device && !obstacle && level !== 'none' ? { from: asker.name, node, device, action, timeoutMs } : undefined;
}

/** The runs of fence agents that the diagram of a world needs. */
export const fenceCallsOf = (world: World): FenceCall[] =>
  allTargets(world).flatMap((target) =>
    target.ways.flatMap((way) => way.askers.flatMap((asker) => callOf(target, way, asker) ?? [])),
  );

function probeOf({ probes, target }: Drawing, way: Way, asker: Machine): Probe | undefined {
  const call = callOf(target, way, asker);
  return (call && probes.get(callKey(call))) ?? undefined;
}

const askerHop = (askers: readonly Machine[], t: FencingMessages): PathHop =>
  askers.length > 0
    ? { kind: 'asker', code: askers.map(({ name }) => name).join(' ') }
    : { kind: 'asker', text: t.none };

/** A path that ends where its device should be. */
const withoutDevice = ({ target, t }: Drawing, id: string | undefined, text: string): FencePath => ({
  id: id ?? '',
  isTried: true,
  problem: { tone: 'bad', hop: 'device', text },
  hops: [
    askerHop(target.peers, t),
    id ? { kind: 'device', code: id } : { kind: 'device', text: t.none },
    { kind: 'machine' },
  ],
});

function captionOf({ target, t }: Drawing, { level }: Way): string | undefined {
  if (level !== undefined) return level === 'none' ? t.inNoLevel : t.level(level);
  return target.ways.length > 1 && configuredLevels(target.site.cib).length > 0 ? t.withoutLevels : undefined;
}

/** Nodes that get equally far with a device share one path. */
function pathsOf(drawing: Drawing, way: Way): FencePath[] {
  const { world, t, target, since } = drawing;
  const { id, device, level, askers } = way;
  const caption = captionOf(drawing, way);
  if (!device) return [{ ...withoutDevice(drawing, id, t.problems.missing(id)), caption }];

  const together = target.ways.filter((each) => each === way || (typeof level === 'number' && each.level === level));
  const shared = { world, t, target, device, level: together.flatMap((each) => each.device ?? []) };
  const drawn = (askers.length > 0 ? askers : [target.peers[0] ?? target.site.machine]).map((from) => {
    const probe = askers.length > 0 ? probeOf(drawing, way, from) : undefined;
    return { from, isTried: probe !== undefined, ...devicePath({ ...shared, from, probe }, way) };
  });
  const outcomeOf = ({ hops, problem, isTried }: (typeof drawn)[number]) =>
    JSON.stringify([isTried, problem, hops.map((hop) => (hop.kind === 'ownKey' ? hop.text : hop))]);

  return [...Map.groupBy(drawn, outcomeOf).values()].map((group): FencePath => {
    const { from, hops, problem, isTried } = group[0] as (typeof drawn)[number];
    const nodes = askers.length > 0 ? group.map((each) => each.from) : way.obstacle === 'disabled' ? target.peers : [];
    const ownKeys = group.flatMap((each) => each.hops.find(({ kind }) => kind === 'ownKey')?.code ?? []).join(' ');
    return {
      id: `${level} ${id} ${from.name}`,
      caption,
      isTried: isTried || problem !== undefined,
      problem,
      hops: [
        askerHop(nodes, t),
        ...hops.map((hop) => (hop.kind === 'ownKey' && ownKeys ? { ...hop, code: ownKeys } : hop)),
      ],
      activity: since === undefined ? undefined : activityOf(nodes, id, target.node, since, t),
    };
  });
}

function pathsTo(drawing: Drawing): FencePath[] {
  const { world, t, target } = drawing;
  if (target.peers.length === 0) return [{ id: '', isTried: false, hops: [{ kind: 'asker', text: t.noPeer }] }];

  // The fencer passes over a device whose own list lacks the node. That is worth drawing only if it has no other.
  const isPassedOver = (way: Way) =>
    way.level === undefined &&
    way.askers.length > 0 &&
    way.askers.every((asker) => probeOf(drawing, way, asker)?.outcome === 'unlisted');
  const ways = target.ways.every(isPassedOver) ? target.ways : target.ways.filter((way) => !isPassedOver(way));
  const drawn = ways.map((way) => ({ level: way.level, paths: pathsOf(drawing, way) }));
  const watchdog = watchdogPath(world, target, t);
  const paths = [...acrossLevels(drawn, t), ...(watchdog ? [watchdog] : [])];
  if (paths.length > 0) return paths;

  const lists = target.devices.map((device) => `${device.id}: ${listedNodes(device).join(', ')}`).join('; ');
  return [withoutDevice(drawing, undefined, lists ? t.problems.uncovered(target.node, lists) : t.problems.noDevice)];
}

function siteNotes({ cib, model }: Site, t: FencingMessages): Mark[] {
  const strays = configuredLevels(cib).filter(
    ({ target }) => target.kind === 'node' && !model.nodes.some(({ name }) => name === target.text),
  );
  return marks(
    !model.options.stonithEnabled && { id: 'off', tone: 'bad', text: t.notes.disabled },
    ...strays.map(({ index, target }): Mark => {
      const text = t.notes.strayLevel(index, 'text' in target ? target.text : '');
      return { id: text, tone: 'warn', text, isDiagnostic: true };
    }),
  );
}

/** `isChecking`: the probes are those of an earlier world, or some are missing. */
export function fencingDiagram(world: World, t: FencingMessages, probes: Probes, isChecking = false): Diagram {
  const targets = allTargets(world);
  const fences = fencesOf(world);
  const nodes = targets.map((target) => {
    const request = entryOf(fences, target.machine.name)
      ? world.history.findLast(
          (entry) =>
            entry.kind === 'pacemaker.fencing' && entry.facts.node === target.node && entry.facts.action !== 'on',
        )
      : undefined;
    return { machine: target.machine.name, paths: pathsTo({ world, t, probes, target, since: request?.time }) };
  });
  const notes = sitesOf(world).flatMap((site) => siteNotes(site, t));
  return {
    servers: [],
    columns: [],
    rows: [],
    fencing: { nodes, notes: [...new Map(notes.map((note) => [note.id, note])).values()], isChecking },
    summary: t.noCluster,
    hint: nodes.length === 0 ? t.hint : undefined,
  };
}
