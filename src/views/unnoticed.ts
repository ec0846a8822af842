/** What the cluster has yet to learn of its resources. Each one's monitor is tried in a copy of the world. */
import { findAgent } from '../agents/agents';
import { siteNameOf, sitesOf } from '../analysis/health/sites';
import { primitiveId, roleOn } from '../analysis/judge/roles';
import { produce } from '../kernel/draft';
import { entryOf } from '../kernel/records';
import { attributesOf } from '../pacemaker/attributes/table';
import { OCF } from '../pacemaker/executor/agent';
import { canMonitorsDiffer } from '../pacemaker/executor/monitor-inputs';
import { hasPacemaker, type PacemakerMachine } from '../pacemaker/peers';
import { familyLoader } from '../simulation/families';
import type { ResourceHistory } from '../world/pacemaker';
import type { World } from '../world/world';
import type { UnnoticedView } from './mechanism-view';

const attributeText = (machine: PacemakerMachine) => JSON.stringify(attributesOf(machine, machine.pacemaker.nodeName));

/** Agents check how they are cloned, which the executor remembers only for a recurring monitor. */
function cloneVariables(world: World, machine: PacemakerMachine, id: string): Record<string, string> {
  const site = sitesOf(world).find(
    (each) => machine.pacemaker.remote || siteNameOf(each.machine) === siteNameOf(machine),
  );
  const parent = site?.model.instancesOf(primitiveId(id))[0]?.parent;
  const clone = parent?.kind === 'group' ? parent.parent : parent;
  if (clone?.kind !== 'clone') return {};
  const [, instance] = id.split(':');
  return {
    CRM_meta_clone: instance ?? '0',
    CRM_meta_clone_max: String(clone.cloneMax),
    CRM_meta_globally_unique: String(instance !== undefined),
    ...(clone.promotable && { CRM_meta_promoted_max: String(clone.promotedMax) }),
  };
}

/** Null if the monitor has no news, or if it is a script, whose result takes simulated time to learn. */
function tryMonitor(world: World, machine: PacemakerMachine, id: string, history: ResourceHistory) {
  const agent = findAgent(machine, history);
  if (!agent) return null;
  const monitor = Object.values(machine.pacemaker.executor.recurring).find(({ resource }) => resource === id);
  const copyIn = ({ machines }: World) => entryOf(machines, machine.name) as PacemakerMachine;
  let hasFailed = false;
  const after = produce(world, (draft) => {
    const call = {
      world: draft,
      machine: copyIn(draft),
      resource: { id, class: history.class, provider: history.provider, type: history.type },
      action: 'monitor',
      intervalMs: monitor?.intervalMs ?? 0,
      callId: 0,
      parameters: monitor?.parameters ?? { ...history.parameters, ...cloneVariables(world, machine, id) },
      scratch: {},
    };
    if (agent.begin(call) === 'asynchronous') return;
    const result = agent.finish(call);
    hasFailed = 'rc' in result && (result.rc === OCF.notRunning || result.rc === OCF.error);
  });
  if (hasFailed) return 'failure';
  return monitor && attributeText(copyIn(after)) !== attributeText(machine) ? 'attribute' : null;
}

function unnoticedOn(world: World, machine: PacemakerMachine): UnnoticedView[] {
  const { history, running } = machine.pacemaker.executor;
  return Object.entries(history).flatMap(([id, entry]) => {
    const resource = primitiveId(id);
    const isChanging = running.some((each) => each.resource === id && !each.repeated);
    if (entry.class === 'stonith' || !entry.parameters || isChanging || !roleOn(machine, resource)) return [];
    const kind = tryMonitor(world, machine, id, entry);
    return kind ? { kind, machine: machine.name, resource } : [];
  });
}

let latest: { world: World; found: readonly UnnoticedView[] } | undefined;

export function unnoticedOf(world: World): readonly UnnoticedView[] {
  if (latest && !canMonitorsDiffer(latest.world, world)) return latest.found;
  // The agents of a newly opened world may still be loading.
  if (familyLoader.missing(world)) return [];
  const found = Object.values(world.machines).flatMap((each) => (hasPacemaker(each) ? unnoticedOn(world, each) : []));
  latest = { world, found };
  return found;
}
