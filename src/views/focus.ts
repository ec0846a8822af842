import type { Focus } from '../course/focus';
import { explainResult } from '../pacemaker/explain/index';
import { releaseOf } from '../pacemaker/release/profile';
import { runScheduler } from '../pacemaker/scheduler/index';
import { addScores } from '../pacemaker/scheduler/model/score';
import type { ScoreTerm } from '../pacemaker/scheduler/placement/terms';
import type { World } from '../world/world';
import type { Element } from '../world/xml';
import type { MachineView } from './cluster-view';
import { machineNamed } from './fence-view';
import type { FocusView, ScoreView } from './focus-view';
import { lossPoliciesOf } from './loss-policies';
import { leadingCibs } from './resources';

const totalOf = (terms: readonly ScoreTerm[]) =>
  terms.reduce((total, { value, replaces }) => (replaces ? value : addScores(total, value)), 0);

/** The scheduler's scores for the first resource that isn't a fence device. */
function scoresIn(world: World, cib: Element): ScoreView[] {
  const result = runScheduler(cib, world.epoch + world.now, { isDaemon: true, release: releaseOf(world) });
  const resource = result.cluster.resources.find((each) => each.kind !== 'primitive' || !each.isFenceDevice)?.id ?? '';
  const stop = world.history.findLast(({ kind, facts }) => kind === 'resource.stopped' && facts.resource === resource);

  return (explainResult(result, resource)?.scores ?? []).map(({ node, terms, obstacle }) => ({
    resource,
    machine: machineNamed(world, node),
    base: totalOf(terms.filter(({ kind }) => kind !== 'stickiness')),
    stickiness: totalOf(terms.filter(({ kind }) => kind === 'stickiness')),
    isRuledOut: obstacle !== null,
    hasLeft: stop?.machine === machineNamed(world, node),
  }));
}

/** Per CIB, which is immutable and outlasts most frames. */
const knownScores = new WeakMap<Element, ScoreView[]>();

function scoresOf(world: World, machines: Readonly<Record<string, MachineView>>): ScoreView[] {
  const [cib] = leadingCibs(world, machines);
  if (!cib) return [];

  const scores = knownScores.get(cib) ?? scoresIn(world, cib);
  knownScores.set(cib, scores);
  return scores;
}

function timeoutsOf({ machines }: World): FocusView['timeouts'] {
  const totem = Object.values(machines).find(({ corosync }) => corosync)?.corosync?.settings.totem;
  return totem && { token: totem.token, consensus: totem.consensus };
}

const pausesOf = ({ machines, history }: World): FocusView['pauses'] =>
  Object.values(machines).flatMap(({ name, power }) => {
    const pause = history.findLast(({ kind, machine }) => kind === 'power.paused' && machine === name);
    return power === 'paused' && pause ? { machine: name, since: pause.time } : [];
  });

/** Reads what a figure with this focus needs besides the ordinary view. */
export function focusViewOf(world: World, machines: Readonly<Record<string, MachineView>>, focus: Focus): FocusView {
  switch (focus) {
    case 'scores':
      return { scores: scoresOf(world, machines) };
    case 'majority':
    case 'ticket':
      return lossPoliciesOf(world, machines);
    case 'token':
      return { timeouts: timeoutsOf(world), pauses: pausesOf(world) };
    default:
      return {};
  }
}
