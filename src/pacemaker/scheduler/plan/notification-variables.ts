/** Builds the `CRM_meta_notify_…` variables, which list a clone's instances by current role and by planned action. */

import type { Clone, Node, Primitive } from '../model/resource';
import { Role } from '../model/role';
import type { Phase } from '../model/task';
import { currentNodeOf, primitivesOf, reportedRole } from '../model/tree';
import type { Draft } from './draft';
import { END } from './phases';

type Entry = readonly [Primitive, Node | null];

const BY_ROLE: Readonly<Record<string, (role: Role) => boolean>> = {
  active: (role) => role > Role.Stopped,
  inactive: (role) => role <= Role.Stopped,
  promoted: (role) => role === Role.Promoted,
  master: (role) => role === Role.Promoted,
  unpromoted: (role) => role === Role.Unpromoted,
  slave: (role) => role === Role.Unpromoted,
};

/** Joins words with spaces. Pacemaker passes an empty list as a single space. */
const list = (words: readonly string[]): string => words.join(' ') || ' ';

export function notificationVariables(draft: Draft, clone: Clone): Record<string, string> {
  const instances = primitivesOf(clone).toSorted((a, b) => (a.id < b.id ? -1 : 1));
  const variables: Record<string, string> = {};
  const put = (name: string, entries: readonly Entry[]) => {
    variables[`notify_${name}_resource`] = list(entries.map(([instance]) => instance.id));
    if (name !== 'inactive')
      variables[`notify_${name}_uname`] = list(
        entries.map(([, node]) => node?.name).filter((each) => each !== undefined),
      );
  };
  for (const [name, fits] of Object.entries(BY_ROLE))
    put(
      name,
      instances.filter((each) => fits(reportedRole(each))).map((each) => [each, currentNodeOf(each)]),
    );
  for (const phase of Object.keys(END) as Phase[]) {
    const entries: Entry[] = [];
    for (const instance of instances) {
      const action = draft
        .all(instance, phase)
        .find(
          ({ required, blocked, node }) =>
            node && required.holds && (!blocked.holds || (phase === 'stop' && draft.unclean.has(node))),
        );
      if (action) entries.push([instance, action.node]);
    }
    put(phase, entries);
  }
  const { nodes } = draft.cluster;
  const exclusive = draft.cluster.constraints.locations.filter(
    (each) => each.resource === clone && each.discovery === 'exclusive',
  );
  // resource-discovery=exclusive removes a node from the available list only if the node could have been probed.
  const isProbeable = (node: Node) => draft.placement.isOnline(node) && !(node.unclean && draft.unclean.has(node));
  const available = draft.placement
    .candidates(clone)
    .filter((node) => exclusive.length === 0 || !isProbeable(node) || exclusive.some((each) => each.scores.has(node)));
  variables.notify_available_uname = list(draft.inTurn(available).map((node) => node.name));
  variables.notify_all_uname = list(nodes.map((node) => node.name));
  if (instances[0]?.meta.get('container-attribute-target') === 'host') {
    const hostOf = (node: Node) => (node.connection?.container && currentNodeOf(node.connection.container)) || node;
    variables.notify_all_hosts = list(nodes.map((node) => hostOf(node).name));
  }
  return variables;
}
