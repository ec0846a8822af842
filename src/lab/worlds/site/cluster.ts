import { quoteSingle } from '../../../shell/bash/quote';
import { firstOutputLine } from '../../../simulation/scripts/sandbox';
import { Simulation } from '../../../simulation/simulation';
import { MistakeError } from '../../../text/mistake';
import type { World } from '../../../world/world';
import { SITE } from '../../format/site/mistakes';
import { fixedCards, type Site, type SiteMachine } from '../../format/site/plan';
import { agentPackages, fencingCommands } from './fencing';
import { SITE_SYSTEMS } from './systems';

const SETTLE_MS = 10_000;

/** Forms a cluster of `nodes`, with fencing. Throws MistakeError. */
export async function withCluster(world: World, site: Site, nodes: readonly SiteMachine[]): Promise<World> {
  const simulation = Simulation.ofFork(world).writingThrough();
  const run = async (machine: string, command: string) => {
    const result = await simulation.command(machine, command);
    if (result.status !== 0) throw new MistakeError(SITE.noCluster(firstOutputLine(result)));
  };

  const { fenceInstallation, sharesRootKey } = SITE_SYSTEMS[site.system];
  if (fenceInstallation) for (const { name } of nodes) await run(name, fenceInstallation(agentPackages(site)));

  const members = nodes.map((node) => `${node.name} addr=${linkAddress(node, nodes)}`).join(' ');
  const commands = [
    ...(sharesRootKey ? keySharing(site, nodes) : []),
    `pcs host auth -u hacluster -p ${quoteSingle(site.password)} ${members}`,
    `pcs cluster setup cluster ${members} --start --enable --wait=120`,
    // In a fence race between two halves, the first node survives.
    ...nodes.flatMap((node, at) => fencingCommands(node, site, at === 0)),
    'crm_resource --wait',
  ];
  for (const command of commands) await run(nodes[0]?.name ?? '', command);

  await simulation.runtime.run(simulation.world.now + SETTLE_MS);
  return simulation.world;
}

function keySharing({ password }: Site, nodes: readonly SiteMachine[]): string[] {
  const copy = `sshpass -p ${quoteSingle(password)} scp -rp -o StrictHostKeyChecking=accept-new .ssh`;
  return [
    "mkdir -p -m 700 .ssh && ssh-keygen -q -N '' -f .ssh/id_rsa && cp .ssh/id_rsa.pub .ssh/authorized_keys",
    ...nodes.slice(1).map((node) => `${copy} ${linkAddress(node, nodes)}:/root/`),
  ];
}

/** Corosync uses the first network that all nodes are on, or else the router. */
function linkAddress(node: SiteMachine, nodes: readonly SiteMachine[]): string | undefined {
  const usable = (machine: SiteMachine) => fixedCards(machine).filter(({ configured }) => configured);
  const shared = nodes
    .flatMap(usable)
    .find(({ network }) => nodes.every((other) => usable(other).some((card) => card.network === network)));
  return usable(node).find(({ network }) => !shared || network === shared.network)?.address;
}
