/** What runs where at one moment, as a CIB or crm_mon's XML records it. */

import type { SchedulerResult } from '../../pacemaker/scheduler/index';
import type { Node, Primitive } from '../../pacemaker/scheduler/model/resource';
import { Role } from '../../pacemaker/scheduler/model/role';
import type { Translated } from '../../text/translated';
import type { Source } from '../evidence/source';
import { conditionsOf } from '../story/conditions';

export interface ResourceState {
  readonly id: string;
  readonly places: readonly { readonly node: string; readonly role: 'running' | 'promoted' }[];
  /** `explained`: one of the explanations says why it doesn't run. `unpromoted`: no instance is promoted. */
  readonly condition: 'sound' | 'stopped' | 'explained' | 'unpromoted' | 'failed' | 'blocked' | 'unmanaged';
  /** A status shows it as a clone or a fence device. Null if its layout hides clones. */
  readonly mayRunTwice?: boolean | null;
  /** The bundle that a status lists it under. */
  readonly bundle?: string;
  /** It is a replica with an address, or that address itself. */
  readonly hasAddress?: boolean;
  /** Its own lines, where the status is text. */
  readonly sources?: readonly Source[];
  /** The clone that a pasted status lists it under. `isWhole`: it stands for all that is cloned, which may be a group. */
  readonly clone?: { readonly id: string; readonly isWhole: boolean };
  /** The nodes on which a failure is recorded. */
  readonly failedOn: readonly string[];
  /** The lines that record those failures, where the status is text. */
  readonly failureSources?: readonly Source[];
}

export interface ClusterState {
  readonly time: number;
  readonly dc: string | null;
  /** Null if the status doesn't say. */
  readonly isQuorate: boolean | null;
  readonly isInMaintenance: boolean;
  /** Before its first election a node shows all nodes as lost and all resources as stopped, whatever their state. */
  readonly isStarting?: boolean;
  readonly nodes: readonly {
    readonly name: string;
    readonly condition: 'online' | 'pending' | 'offline' | 'unclean' | 'standby' | 'standby-on-fail' | 'maintenance';
    /** A status shows it as a remote or guest node. */
    readonly isRemote?: boolean;
    /** Its own line, where the status is text. */
    readonly sources?: readonly Source[];
  }[];
  readonly resources: readonly ResourceState[];
  /** Recorded failures of resources that a cut-off status doesn't list. */
  readonly unlisted?: readonly Pick<ResourceState, 'id' | 'failedOn' | 'failureSources'>[];
  /** Why resources don't run. */
  readonly explanations: readonly { readonly text: Translated; readonly isDisabled: boolean }[];
  readonly sources: readonly Source[];
}

export const isDown = ({ places, condition }: ResourceState): boolean =>
  places.length === 0 && ['stopped', 'failed', 'blocked'].includes(condition);

const withoutNumber = (id: string) => id.replace(/-\d+$/, '');

/** A stopped replica of a bundle that runs others. As with a clone's instance, that is no outage. */
export const isSpareReplica = ({ id, bundle, condition }: ResourceState, all: readonly ResourceState[]): boolean =>
  bundle !== undefined &&
  condition === 'stopped' &&
  all.some(
    (other) => other.bundle === bundle && other.places.length > 0 && withoutNumber(other.id) === withoutNumber(id),
  );

function nodeCondition({
  online,
  pending,
  unclean,
  standby,
  maintenance,
}: Node): ClusterState['nodes'][number]['condition'] {
  if (unclean) return 'unclean';
  if (pending) return 'pending';
  if (!online) return 'offline';
  if (standby === 'on-fail' && !maintenance) return 'standby-on-fail';
  return maintenance ? 'maintenance' : standby && standby !== 'pending' ? 'standby' : 'online';
}

export function stateOf(result: SchedulerResult, step: number, time: number): ClusterState {
  const { cluster } = result;
  const idle = [...conditionsOf(result, { time, sources: [] }).values()].filter(({ why }) => why);
  const primitives = cluster.all.filter((each): each is Primitive => each.kind === 'primitive' && !each.orphan);
  const resources = [...Map.groupBy(primitives, ({ baseId }) => baseId)].map(([id, instances]): ResourceState => {
    const { top } = instances[0] as Primitive;
    const places = instances
      .filter(({ status }) => !status.failed)
      .flatMap(({ status }) =>
        status.activeOn
          .filter(({ online }) => online)
          .map(({ name }) => ({
            node: name,
            role: status.role === Role.Promoted ? ('promoted' as const) : ('running' as const),
          })),
      );
    const conditions = {
      blocked: instances.some(({ blocked }) => blocked),
      failed: instances.some(({ status }) => status.failed && status.activeOn.length > 0),
      explained: places.length === 0 && idle.some(({ resource }) => resource === top.id),
      stopped: instances.every(({ status }) => status.activeOn.length === 0),
      unpromoted:
        top.kind === 'clone' && top.promotable && !instances.some(({ status }) => status.role === Role.Promoted),
      unmanaged: instances.some(({ unmanaged }) => unmanaged !== null && unmanaged !== 'node-maintenance'),
    };
    const condition =
      (Object.keys(conditions) as (keyof typeof conditions)[]).find((name) => conditions[name]) ?? 'sound';
    const failedOn = new Set(
      cluster.failures.filter(({ resource }) => resource.baseId === id).map(({ node }) => node.name),
    );
    return { id, places, condition, failedOn: [...failedOn] };
  });
  return {
    time,
    dc: cluster.dc?.name ?? null,
    isQuorate: cluster.hasQuorum,
    isInMaintenance: cluster.options.maintenanceMode,
    nodes: cluster.nodes
      .filter(({ implied }) => !implied)
      .map((node) => ({ name: node.name, condition: nodeCondition(node) })),
    resources,
    explanations: idle.flatMap(({ why, change }) => (why ? { text: why, isDisabled: change === 'disabled' } : [])),
    sources: [step],
  };
}
