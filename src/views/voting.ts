import { siteRoleOf } from '../analysis/facts/sites';
import { decidingNode } from '../corosync/decision';
import { quorumInputsOf } from '../corosync/quorum';
import { entryOf } from '../kernel/records';
import type { World } from '../world/world';
import { boothOf } from './booth';
import type { MachineView } from './cluster-view';
import type { SiteRoleView, VotingView } from './voting-view';

const ROLES: Readonly<Record<string, SiteRoleView['role']>> = { PRIMARY: 'primary', RECOVERY: 'recovery' };

/** A partition that has lost quorum may name another node, but the quorate one's choice is what counts. */
function tieBreakerOf(world: World, nodes: readonly MachineView[]): string | undefined {
  const asked = nodes.find(({ cluster }) => cluster?.quorate) ?? nodes.find(({ cluster }) => cluster);
  const corosync = asked && entryOf(world.machines, asked.name)?.corosync;
  if (!corosync?.settings.quorum.autoTieBreaker || corosync.settings.quorum.device) return undefined;

  const id = decidingNode(quorumInputsOf(corosync));
  return id === undefined ? undefined : corosync.known[id]?.machine;
}

/** A site has a role only if all of its nodes know it. */
function roleOf(world: World, nodes: readonly MachineView[]): SiteRoleView['role'] | undefined {
  const machines = nodes.flatMap(({ name }) => entryOf(world.machines, name) ?? []);
  const [role = '', other] = new Set(machines.map(siteRoleOf));

  return other === undefined ? entryOf(ROLES, role) : undefined;
}

export function votingOf(world: World, machines: Readonly<Record<string, MachineView>>): VotingView {
  const nodes = Object.values(machines).filter(({ site }) => site);
  const clusters = [...Map.groupBy(nodes, ({ site = '' }) => site)];

  return {
    tieBreakers: clusters.flatMap(([, members]) => tieBreakerOf(world, members) ?? []),
    booth: boothOf(world, machines),
    siteRoles: clusters.flatMap(([site, members]) => {
      const role = roleOf(world, members);
      return role ? { site, role } : [];
    }),
  };
}
