import { clustersOf } from '../../../analysis/facts/clusters';
import { primitivesIn } from '../../../analysis/facts/primitives';
import { machinesWith } from '../../../analysis/judge/endpoints';
import { addressesOf, configurationOf } from '../../../analysis/judge/services';
import { clusterOf } from '../../../corosync/identity';
import { readFileIfThere } from '../../../machine/files';
import { isIpv4 } from '../../../network/addresses';
import { routeTo } from '../../../network/routes';
import type { Machine } from '../../../world/machine';
import { walk } from '../../../xml/walk';
import type { Attempt, Recognisers } from './attempt';

const MARIADB_FILES = ['/etc/my.cnf', '/etc/my.cnf.d/mariadb-server.cnf'];

const isOffSubnet = ({ world }: Attempt, address: string): boolean =>
  isIpv4(address) &&
  !Object.values(world.machines).some((machine) => routeTo(world, machine, address)?.gateway === null);

const identityOf = ({ corosync }: Machine) => corosync && clusterOf(corosync);

function boundAddress(machine: Machine): string | undefined {
  const settings = MARIADB_FILES.map((path) => readFileIfThere(machine, path) ?? '').join('\n');
  return [...settings.matchAll(/^\s*bind[-_]address\s*=\s*(\S+)/gm)].at(-1)?.[1];
}

export const ADDRESSES = {
  'foreign-subnet'(attempt) {
    const sites = attempt.typed(/^pcs booth setup .*?sites ([\d. ]+)/)[1]?.split(' ') ?? [];
    // With `nic`, the agent doesn't look for an interface.
    const virtual = attempt
      .configured(/^IPaddr2?$/)
      .flatMap(({ address, parameters }) => (address && !parameters.nic ? address : []));

    const subjects = [...sites, ...virtual].filter((address) => isOffSubnet(attempt, address));
    return attempt.status === 0 && subjects.length > 0 ? { subjects } : undefined;
  },

  'both-sites'(attempt) {
    const { world, machine, cib } = attempt;

    for (const { address = '', parents } of attempt.configured(/^IPaddr2?$/)) {
      if (!cib || [...walk(cib)].some(({ name }) => name === 'rsc_ticket')) return;
      if (
        !configurationOf(cib).services.some((service) => !service.isDisabled && addressesOf(service).includes(address))
      )
        continue;

      const holder = clustersOf(world)
        .filter((other) => identityOf(other.machine) !== identityOf(machine))
        .filter((other) => primitivesIn(other.cib).some((each) => each.address === address))
        .flatMap(({ nodes }) => nodes)
        .find((node) => machinesWith(world, address).includes(node.machine));
      if (!holder) continue;

      // A resource that is disabled on its own stays so when the group that it joins later is enabled.
      const [group] = parents;
      return { subjects: [`${address} (${holder.name})`], fix: group && `pcs resource disable ${group}` };
    }
  },

  'bind-address'(attempt) {
    const { cib, machine, primitives } = attempt;
    const [, group] = attempt.typed(/^pcs resource (?:group add|create .*group) (\S+)/);
    const service = cib && group ? configurationOf(cib).services.find(({ id }) => id === group) : undefined;
    if (
      attempt.status !== 0 ||
      !service?.primitives.some(({ type, parameters }) => /^(mariadb|mysqld?)$/.test(type) && !parameters.config)
    )
      return;

    const bound = boundAddress(machine) ?? '';
    const offered = addressesOf(service);
    if (!isIpv4(bound) || /^(0|127)\./.test(bound) || offered.length === 0 || offered.includes(bound)) return;

    const owner = primitives.find(({ address }) => address === bound);
    return { subjects: [`bind-address=${bound}${owner ? ` (${owner.id})` : ''} → ${offered.join(', ')}`] };
  },

  'own-source'(attempt) {
    const [, source] = attempt.typed(/^firewall-cmd .*--add-rich-rule.* source address="?([\d.]+)(?:\/32)?"? .*accept/);
    if (!source || attempt.status !== 0 || !machinesWith(attempt.world, source).includes(attempt.machine)) return;

    // One list of rules for all nodes names each node too, and a virtual IP moves on.
    const isOneOfSeveral = attempt.line.split('source address').length > 2;
    return isOneOfSeveral || attempt.primitives.some(({ address }) => address === source)
      ? undefined
      : { subjects: [source] };
  },
} satisfies Recognisers;
