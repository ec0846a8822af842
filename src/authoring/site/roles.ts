/** Finds what each machine is for, and adds those that an exercise needs without naming them. */

import { isIpv4 } from '../../network/addresses';
import type { Cast, Phrase } from '../guess/cast';
import { listedNodes, operandHosts, rankOf, shortName } from '../guess/hosts';
import { ALL_NODES } from '../guess/prompt';
import { captures, unique } from '../patterns';
import { gateways } from './addresses';
import { corosyncNodes } from './corosync-nodes';
import { guestDevices } from './fence-devices';
import { findHost, type Host, newHost, shownNodes } from './machines';
import type { Source } from './source';

type Role = 'hypervisor' | 'storage' | 'arbiter' | 'client';

export interface Roster extends Partial<Readonly<Record<Role, Host>>> {
  /** All but the hypervisor. */
  readonly guests: readonly Host[];
  /** What "all nodes" stands for. */
  readonly nodes: readonly Host[];
}

interface Signs {
  /** Where a command gives its name or address. */
  readonly operand?: RegExp;
  /** What is typed there. */
  readonly command: RegExp;
  readonly name: RegExp;
  /** What a text calls it. */
  readonly en: string;
  readonly ko: string;
}

const SIGNS: Readonly<Record<Role, Signs>> = {
  hypervisor: {
    command: /^(virsh|virt-\w+) |fence.virtd/,
    name: /^(host$|kvm|hypervisor|hv\d)/,
    en: 'hypervisor|(?:kvm|physical|libvirt) host',
    ko: '하이퍼바이저|(?:KVM|물리) 호스트',
  },
  arbiter: {
    operand: /quorum device add .*\bhost=['"]?([\w.-]+)/g,
    command: /pcs qdevice |corosync-qnetd/,
    name: /^(qdev|qnet|quorum|witness|arbit)/,
    en: '(?:quorum|qdevice|qnetd)(?: device)? (?:host|server|node|machine)|witness|arbiter|arbitrator',
    ko: '(?:쿼럼|중재|qnetd|qdevice) ?(?:장치 )?(?:서버|호스트|노드)',
  },
  storage: {
    operand: /iscsiadm .*(?:-p|--portal)[ =]([\w.-]+)|\bdevice=['"]?([\w.-]+):\//g,
    command: /\btargetcli\b/,
    name: /^(san|stor|iscsi|target)/,
    en: '(?:storage|iscsi|target) (?:server|host|node|machine)|(?:iscsi )?target',
    ko: '(?:스토리지|타[깃겟]|iSCSI)(?: ?서버)?',
  },
  client: {
    command: /^(curl|wget|showmount|mount .*:\/)/,
    name: /client|^(workstation|desktop|laptop|pc\d*$)/,
    en: 'client|workstation',
    ko: '클라이언트',
  },
};

const CLUSTER_COMMAND = /\b(pcs (?!host|qdevice|--version)|crm_\w+|corosync-(?!qnetd)|cibadmin|stonith_admin)/;

/** A package's name isn't a use of its command. */
const withoutPackages = (command: string) => command.replace(/\b(dnf|yum|rpm) [^;&]*/g, '');

export const usesCluster = (commands: readonly string[]): boolean =>
  commands.some((command) => CLUSTER_COMMAND.test(withoutPackages(command)));

/** The members as `pcs cluster setup` is given them. */
const setupAddresses = ({ commands }: Source) =>
  captures(commands, /pcs cluster setup (.*)/g).flatMap((list) => list.split(' ').filter(isIpv4));

const stemOf = ({ name }: Host) => (rankOf(name) === undefined ? name : name.replace(/\d+$|[a-d]$/, ''));

/** The member of a host's family that has a rank: web03 beside web01. */
function siblingOf(model: Host | undefined, rank: number): string {
  if (!model || rankOf(model.name) === undefined) return `node${rank + 1}`;
  const digits = /\d+$/.exec(model.name)?.[0];
  return stemOf(model) + (digits ? String(rank + 1).padStart(digits.length, '0') : 'abcdefghijklmnop'[rank]);
}

class Casting {
  readonly hosts: Host[];

  constructor(
    readonly source: Source,
    found: readonly Host[],
  ) {
    this.hosts = [...found];
  }

  named(names: readonly string[]): Host[] {
    return unique(names.flatMap((name) => findHost(this.hosts, name) ?? []));
  }

  typedOn(host: Host): string[] {
    return this.source.entries.filter(({ hosts }) => this.named(hosts).includes(host)).map(this.source.flatten);
  }

  /** The machine at a name or an address. An address that no machine has goes to `likely`, or to a new one called `name`. */
  at(word: string, name: string, likely?: Host): Host {
    const known = findHost(this.hosts, word);
    if (known) return known;
    // A machine that was declared with another address stays as it is, and the command will fail.
    if (likely?.addresses.length && isIpv4(word)) return likely;

    const host =
      likely ??
      (isIpv4(word) ? (findHost(this.hosts, name) ?? { ...newHost(name), isAssumed: true }) : newHost(shortName(word)));
    if (isIpv4(word)) host.addresses.push({ names: [], address: word, label: '' });
    else host.aliases.push(shortName(word));
    if (!this.hosts.includes(host)) this.hosts.push(host);
    return host;
  }

  holderOf(role: Role, candidates: readonly Host[]): Host | undefined {
    const { operand, command, name, en, ko } = SIGNS[role];
    const words = new RegExp(`\\b(${en})\\b|${ko}`, 'i');
    const isTypical = (typed: readonly string[]) =>
      typed.some((each) => command.test(each)) &&
      (role !== 'client' || !typed.some((each) => /^(systemctl|firewall-cmd)/.test(each)));
    const likely =
      candidates.find((host) => isTypical(this.typedOn(host))) ??
      candidates.find((host) => name.test(host.name)) ??
      candidates.find(({ addresses }) => addresses.some(({ label }) => words.test(label)));

    const { commands, created } = this.source;
    const given =
      role === 'hypervisor'
        ? guestDevices(this.source).flatMap(
            ({ agent, parameters }) => (/^fence_(virsh|vbox)$/.test(agent) && parameters.get('ip')) || [],
          )
        : operand
          ? captures(commands, operand)
          : [];
    const isClustered = (word: string) =>
      created.some(({ agent, parameters }) => agent === 'IPaddr2' && parameters.get('ip') === word);
    const word = given.find((each) => /^[\w.-]+$/.test(each) && !/^(127\.|localhost)/.test(each) && !isClustered(each));
    return word === undefined ? likely : this.at(word, role === 'hypervisor' ? 'host' : role, likely);
  }

  /** Where a group has only one name, three nodes are assumed, and the author is asked. */
  completed(nodes: readonly Host[]): Host[] {
    const { commands, entries } = this.source;
    const isGroup = usesCluster(commands) || entries.some(({ hosts }) => hosts.includes(ALL_NODES));
    const isDeclared = nodes.length > 1 && nodes.every(({ addresses }) => addresses.length > 0);
    if (isDeclared || (!isGroup && this.hosts.length > 0)) return [...nodes];

    const ranks = nodes.map(({ name }) => (rankOf(name) ?? 0) + 1).filter((rank) => rank <= 4);
    const count = isGroup ? Math.max(nodes.length > 1 ? 2 : 3, ...ranks) : 1;
    const all = [...nodes];
    for (let rank = 0; all.length < count; rank++) {
      const name = siblingOf(
        nodes[0],
        rank + (nodes[0] && ranks.length > 0 && rankOf(nodes[0].name) === undefined ? nodes.length : 0),
      );
      if (findHost(this.hosts, name)) continue;
      const host = { ...newHost(name), isAssumed: true };
      this.hosts.push(host);
      all.push(host);
    }
    return unique(all.map(stemOf)).length === 1
      ? all.sort((one, other) => one.name.length - other.name.length || (one.name < other.name ? -1 : 1))
      : all;
  }
}

/** `stated` are the nodes that the author has given. */
export function rosterOf(source: Source, found: readonly Host[], stated?: readonly string[]): Roster {
  const casting = new Casting(source, found);
  const { hosts } = casting;
  const { commands } = source;
  const setups = commands.filter((command) => command.includes('pcs cluster setup'));
  const configured = setups.length > 0 ? [] : corosyncNodes(source.text);
  const created = unique([
    ...casting.named(listedNodes(setups)),
    ...casting.named(configured.flatMap(({ name }) => name ?? [])),
    ...[
      ...setupAddresses(source),
      ...configured.flatMap(({ name, addresses }) => (name ? [] : addresses.slice(0, 1))),
    ].map((address, at) =>
      casting.at(
        address,
        `node${at + 1}`,
        hosts.find(({ addresses }) => addresses.length === 0),
      ),
    ),
  ]);
  const listed = stated ? casting.named(stated) : created;
  const ofPcs = casting.named([
    ...operandHosts(commands.filter((command) => /pcs (?!host)/.test(command))),
    ...shownNodes(source),
  ]);
  const members = unique([...listed, ...ofPcs, ...hosts.filter((host) => usesCluster(casting.typedOn(host)))]);

  const holders: Partial<Record<Role, Host>> = {};
  const isFree = (host: Host) => !Object.values(holders).includes(host);
  const isKin = (host: Host) => members.some((member) => stemOf(member) === stemOf(host));
  for (const role of Object.keys(SIGNS) as Role[]) {
    const isOutsider = (host: Host) =>
      !isKin(host) || (role !== 'client' && casting.typedOn(host).some((each) => SIGNS[role].command.test(each)));
    holders[role] = casting.holderOf(
      role,
      hosts.filter((host) => isFree(host) && !members.includes(host) && isOutsider(host)),
    );
  }
  if (holders.hypervisor && members.includes(holders.hypervisor)) holders.hypervisor = undefined;

  const routers = casting
    .named(gateways(source))
    .filter((host) => !members.includes(host) && casting.typedOn(host).length === 0);
  const joining = casting.named(captures(commands, /pcs cluster node add(?:-remote|-guest)? ([\w.-]+)/g));
  const possible = hosts.filter(
    (host) => (isFree(host) || members.includes(host)) && ![...routers, ...joining].includes(host),
  );
  const kin = possible.filter(isKin);
  const isFamily = kin.length > unique(kin.map(stemOf)).length;
  const named = isFamily ? kin : possible;
  const nodes =
    listed.length > 0 ? unique(listed) : joining.length > 0 && named.length > 1 ? named : casting.completed(named);

  const guests = unique([...nodes, ...hosts]).filter((host) => host !== holders.hypervisor && !routers.includes(host));
  if (guests.length === 0) guests.push({ ...newHost('node1'), isAssumed: true });
  return { ...holders, guests, nodes: nodes.length > 0 ? nodes : guests.slice(0, 1) };
}

export function castOf(roster: Roster): Cast {
  const { guests, nodes, hypervisor = newHost('host') } = roster;
  const machines = new Map<string, string>();
  for (const { name, aliases, addresses } of [...guests, ...(roster.hypervisor ? [hypervisor] : [])])
    for (const word of [name, ...aliases, ...addresses.map(({ address }) => address)]) machines.set(word, name);

  const holders = { ...roster, hypervisor, client: roster.client ?? hypervisor };
  const roles = (Object.keys(SIGNS) as Role[]).flatMap((role): Phrase[] => {
    const { en, ko } = SIGNS[role];
    const words = new RegExp(`\\b(?:${en})(?:s| machine)?\\b|${ko}`, 'gi');
    return holders[role] ? [[words, [holders[role].name]]] : [];
  });
  const homes = (['hypervisor', 'storage', 'arbiter'] as const).flatMap((role): Phrase[] =>
    holders[role] ? [[SIGNS[role].command, [holders[role].name]]] : [],
  );
  return { machines, nodes: nodes.map(({ name }) => name), roles, homes };
}
