import { entryOf } from '../../../kernel/records';
import { emptyPolicy } from '../../../network/firewall-zones';
import type { Process } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { FirewallPolicy, FirewallZone } from '../../../world/network';
import type { ParsedArgs } from '../../kit/options';
import { UsageError } from '../../kit/options';
import { addTo, isIn, LIST_WORDS, listOfWord, removeFrom, type Target } from './change';
import { policyTarget } from './definition';
import { FirewallError } from './errors';
import { compare, describeRules } from './listing';
import { permanentPolicies, structuredCopy, writePolicy } from './permanent';

/** A policy in full, as `--info-policy` prints it. */
export function describePolicy(name: string, policy: FirewallPolicy): string {
  const active = policy.ingressZones.length > 0 && policy.egressZones.length > 0;
  return [
    `${name}${active ? ' (active)' : ''}`,
    `  priority: ${policy.priority}`,
    `  target: ${policy.target}`,
    `  ingress-zones: ${[...policy.ingressZones].sort(compare).join(' ')}`,
    `  egress-zones: ${[...policy.egressZones].sort(compare).join(' ')}`,
    ...describeRules(policy),
  ]
    .join('\n')
    .concat('\n');
}

/** The policies that a call means, by name. */
export function policiesOf(machine: Machine, permanent: boolean): Record<string, FirewallPolicy> {
  if (!permanent) return machine.network.firewall?.policies ?? {};
  return Object.fromEntries(Object.entries(permanentPolicies(machine)).map(([name, file]) => [name, file.policy]));
}

function find(policies: Record<string, FirewallPolicy>, name: string): FirewallPolicy {
  const policy = entryOf(policies, name);
  if (!policy) throw new FirewallError('INVALID_POLICY', name);
  return policy;
}

/** A policy as the options for zones see it: the lists that both have are the policy's own. */
function asZone(policy: FirewallPolicy): FirewallZone {
  const { services, ports, protocols, sourcePorts, icmpBlocks, forwardPorts, richRules, masquerade } = policy;
  const lists = { services, ports, protocols, sourcePorts, icmpBlocks, forwardPorts, richRules, masquerade };
  return { target: 'default', interfaces: [], sources: [], ...lists };
}

const SIDES = { 'ingress-zone': 'ingressZones', 'egress-zone': 'egressZones' } as const;
const isSide = (word: string): word is keyof typeof SIDES => Object.hasOwn(SIDES, word);

function addZone(machine: Machine, policy: FirewallPolicy, name: string, side: keyof typeof SIDES, zone: string): void {
  const list = policy[SIDES[side]];
  if (!['ANY', 'HOST'].includes(zone) && !entryOf(machine.network.firewall?.zones, zone)) {
    throw new FirewallError('INVALID_ZONE', zone);
  }
  if (list.includes(zone)) throw new FirewallError('ALREADY_ENABLED', `'${zone}' already in '${name}'`);
  const all = [...list, zone];
  if (all.length > 1 && all.some((other) => other === 'ANY' || other === 'HOST')) {
    const field = side.replace('-zone', '_zones');
    throw new FirewallError(
      'INVALID_ZONE',
      `Policy '${name}': '${field}' may only contain one of: many regular zones, ANY, or HOST`,
    );
  }
  const other = policy[side === 'ingress-zone' ? 'egressZones' : 'ingressZones'];
  if (zone === 'HOST' && other.includes('HOST')) {
    throw new FirewallError(
      'INVALID_ZONE',
      `Policy '${name}': 'HOST' can only appear in either ingress or egress zones, but not both`,
    );
  }
  list.push(zone);
}

/** One `--add-…`, `--remove-…` or `--set-…` on a draft. Throws FirewallError. */
function change(
  machine: Machine,
  policy: FirewallPolicy,
  name: string,
  permanent: boolean,
  option: string,
  value: string,
): void {
  const dash = option.indexOf('-');
  const [verb, word] = [option.slice(0, dash), option.slice(dash + 1)];
  const list = LIST_WORDS.find((candidate) => candidate === word);
  const target: Target = {
    machine,
    zoneName: name,
    zone: asZone(policy),
    permanent,
    state: permanent ? null : machine.network.firewall,
  };
  if (isSide(word) && verb === 'add') addZone(machine, policy, name, word, value);
  else if (isSide(word) && verb === 'remove') {
    const zones = policy[SIDES[word]];
    if (!zones.includes(value)) throw new FirewallError('NOT_ENABLED', `'${value}' not in '${name}'`);
    zones.splice(zones.indexOf(value), 1);
  } else if (list && verb === 'add') addTo(target, list, value);
  else if (list && verb === 'remove') removeFrom(target, list, value);
  else if (word === 'masquerade') {
    const on = verb === 'add';
    if (policy.masquerade === on) {
      const detail = `masquerade ${on ? 'already' : 'not'} enabled in '${name}'`;
      throw new FirewallError(on ? 'ALREADY_ENABLED' : 'NOT_ENABLED', permanent ? 'masquerade' : detail);
    }
    policy.masquerade = on;
  } else if (option === 'set-target') policy.target = policyTarget(value);
  else if (option === 'set-priority') {
    const priority = Number(value);
    if (!/^-?\d+$/.test(value) || priority === 0 || Math.abs(priority) > 32767) {
      throw new FirewallError(
        'INVALID_PRIORITY',
        `Policy '${name}': ${value} is invalid priority. Must be in range [-32768, 32767]. The following are reserved: [0]`,
      );
    }
    policy.priority = priority;
  }
}

/** `--new-policy`: a policy comes into force with the next reload. */
export function newPolicy(process: Process, name: string): void {
  if (!/^[A-Za-z0-9_-]+$/.test(name)) throw new FirewallError('INVALID_NAME', name);
  if (entryOf(permanentPolicies(process.machine), name))
    throw new FirewallError('NAME_CONFLICT', `new_policy(): '${name}'`);
  process.transact((world, machine) =>
    writePolicy(world, machine, name, { policy: emptyPolicy(), short: '', description: '' }),
  );
}

/** What `--policy=NAME` asks for: a text to print with its status, or the changes that were made. */
export function policyOptions(
  process: Process,
  args: ParsedArgs,
  modifiers: ReadonlySet<string>,
  usage: string,
): { text: string; status: number } | { problems: FirewallError[]; changes: number } {
  const name = args.value('policy') ?? '';
  const permanent = args.has('permanent');
  const policy = find(policiesOf(process.machine, permanent), name);
  const options = args.given.filter(({ key }) => !modifiers.has(key));
  for (const { key, value: given } of options) {
    const value = given ?? '';
    const word = key.replace(/^(list|query|get)-/, '');
    const one = word.replace(/s$/, '');
    const list = LIST_WORDS.find((candidate) => candidate === (key.startsWith('list-') ? one : word));
    const view = structuredCopy(asZone(policy));
    const answer = (held: boolean) => ({ text: held ? 'yes\n' : 'no\n', status: held ? 0 : 1 });
    if (key === 'list-all') return { text: describePolicy(name, policy), status: 0 };
    if (key === 'get-target') return { text: `${policy.target}\n`, status: 0 };
    if (key === 'get-priority') return { text: `${policy.priority}\n`, status: 0 };
    if (key.startsWith('list-')) {
      const shown = isSide(one) ? [...policy[SIDES[one]]].sort(compare) : list ? listOfWord(view, list) : [];
      return { text: `${shown.join(/rich|forward/.test(one) ? '\n' : ' ')}\n`, status: 0 };
    }
    if (key.startsWith('query-')) {
      if (isSide(word)) return answer(policy[SIDES[word]].includes(value));
      if (word === 'masquerade') return answer(policy.masquerade);
      const target = { machine: process.machine, zoneName: name, zone: view, permanent, state: null };
      return answer(list !== undefined && isIn(target, list, value));
    }
  }
  if (!permanent && options.some(({ key }) => key.startsWith('set-'))) {
    throw new UsageError(`${usage}Option can be used only with --permanent.`);
  }
  const problems: FirewallError[] = [];
  let changes = 0;
  process.transact((world, machine) => {
    const file = permanent ? entryOf(permanentPolicies(machine), name) : undefined;
    const draft = file?.policy ?? entryOf(machine.network.firewall?.policies, name);
    if (!draft) return;
    for (const { key, value: given } of options) {
      const value = given ?? '';
      try {
        change(machine, draft, name, permanent, key, value);
        changes++;
      } catch (error) {
        if (!(error instanceof FirewallError)) throw error;
        problems.push(error);
      }
    }
    if (file && changes > 0) writePolicy(world, machine, name, file);
  });
  return { problems, changes };
}
