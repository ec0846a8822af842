/** Open ports, and the keys of ssh and fence_xvm. */
import { quoteIfNeeded } from '../../shell/bash/quote';
import { captures, unique } from '../patterns';
import { assumesCluster, pcsMachines } from './cluster';
import {
  firewalledMachines,
  hasAgent,
  onEach,
  type Prerequisite,
  type Setting,
  type Typed,
  types,
  without,
} from './prerequisite';

const SERVICES: readonly (readonly [used: RegExp, services: string])[] = [
  [/\b(apache|httpd|nginx|haproxy)\b/, 'http https'],
  [/\b(mysqld?|mariadb)\b/, 'mysql'],
  [/\b(pgsql|postgresql)\b/, 'postgresql'],
  [/\b(nfs-?server|exportfs)\b/, 'nfs mountd rpc-bind'],
  [/\b(targetcli|iSCSITarget)\b/, 'iscsi-target'],
  [/\btomcat\b/, '8080/tcp'],
  [/\bfence_xvm\b/, '1229/tcp'],
];

const STOPS_FIREWALL = /systemctl .*(stop|disable|mask).* firewalld/;
/** These reach even their own node by SSH. */
const CRM_BY_SSH = /\bcrm (cluster (start|stop|restart|enable|disable|run|copy)|corosync (push|pull|diff))/;
const XVM_KEY = '/etc/cluster/fence_xvm.key';

const opening = (services: readonly string[]): string =>
  `firewall-cmd --permanent ${services.map((each) => `--add-${each.includes('/') ? 'port' : 'service'}=${each}`).join(' ')} && firewall-cmd --reload`;

export function firewallPrerequisites(setting: Setting): Prerequisite[] {
  const { source, typed, machinesTyping, nodes } = setting;
  const ready = firewalledMachines(setting);
  const ownStart = machinesTyping(/install .*firewalld/);
  const started = without(machinesTyping(/firewall-cmd|systemctl .*firewalld/), [...ready, ...ownStart]);
  const opensCluster = without(
    [...machinesTyping(/high-availability|\b2224\b/), ...machinesTyping(STOPS_FIREWALL)],
    assumesCluster(source) ? nodes : [],
  );

  const commands = typed.map(({ text }) => text).join('\n');
  const ports = captures(commands, /\bListen (\d+)|\b(?:bind|address) \S*:(\d+)/gi).map((port) => `${port}/tcp`);
  const services = unique([
    ...SERVICES.flatMap(([used, names]) => (used.test(commands) ? names.split(' ') : [])),
    ...ports,
  ]);
  // An exercise that sees to the firewall must do all of that itself.
  const unattended =
    machinesTyping(/firewall-cmd .*--add|systemctl .*firewalld/).some((machine) => nodes.includes(machine)) ||
    services.length === 0
      ? []
      : ready;

  const opened = (machines: readonly string[], names: readonly string[]) =>
    onEach(machines, opening(names), (all) => ({
      ko: `${all}의 방화벽이 다음 연결을 허용합니다: ${names.join(', ')}`,
      en: `The firewall of ${all} admits ${names.join(', ')}.`,
    }));
  return [
    ...onEach(started, 'systemctl enable --now firewalld', (all) => ({
      ko: `${all}에서 firewalld가 실행 중입니다.`,
      en: `firewalld runs on ${all}.`,
    })),
    ...opened(
      without(started, opensCluster).filter((machine) => pcsMachines(setting).includes(machine)),
      ['high-availability'],
    ),
    ...opened(unattended, services),
  ];
}

function sshKeys(setting: Setting): Prerequisite[] {
  const { site, source, machinesTyping, nodes, typed } = setting;
  if (types(setting, /ssh-copy-id|ssh-keygen|authorized_keys|sshpass/)) return [];

  const identity = source.created.flatMap(({ parameters }) => parameters.get('identity_file') ?? [])[0];
  const key = quoteIfNeeded(identity ?? '/root/.ssh/id_rsa');
  const ofCrm = source.entries.some(({ command }) => CRM_BY_SSH.test(command)) ? nodes : [];
  const clients = unique([...machinesTyping(/\bssh \S+ \S|\b(scp|rsync) .*:/), ...(identity ? nodes : ofCrm)]);
  const words = new Set(
    typed.flatMap(({ text }) => (/\b(ssh|scp|rsync|fence_virsh|fence_vbox) /.test(text) ? text.split(/[^\w.-]+/) : [])),
  );
  const { hypervisor } = site;
  const logins = [
    ...site.machines.flatMap(({ name, hostname, cards }) =>
      cards
        .filter(({ configured }) => configured)
        .slice(0, 1)
        .map(({ address }) => ({ address, password: site.password, names: [name, hostname, address] })),
    ),
    { ...hypervisor, names: [hypervisor.name, hypervisor.hostname, hypervisor.address] },
  ].filter(({ names, address }) => address !== 'dhcp' && names.some((name) => words.has(name) || ofCrm.includes(name)));
  if (clients.length === 0 || logins.length === 0) return [];

  const commands: Typed[] = [
    [clients, `dnf -y install sshpass && mkdir -p -m 700 /root/.ssh && ssh-keygen -q -N '' -f ${key}`],
    [clients, "echo 'StrictHostKeyChecking accept-new' >> /root/.ssh/config"],
    ...logins.map(
      ({ address, password }): Typed => [
        clients,
        `sshpass -p ${quoteIfNeeded(password)} ssh-copy-id -i ${key} ${address}`,
      ],
    ),
  ];
  const servers = logins.map(({ names }) => names[0]).join(', ');
  const text = {
    ko: `${clients.join(', ')}의 root가 SSH 키로 ${servers}에 로그인합니다.`,
    en: `Root on ${clients.join(', ')} logs in to ${servers} with an SSH key.`,
  };
  return [{ text, commands }];
}

function fenceDaemon(setting: Setting): Prerequisite[] {
  const { hypervisor, nodes } = setting;
  if (!hasAgent(setting, /^fence_xvm$/) || types(setting, /fence.virtd/)) return [];

  const holders = [hypervisor, ...(types(setting, /\bscp .*fence_xvm\.key/) ? [] : nodes)];
  const commands: Typed[] = [
    [holders, `mkdir -p /etc/cluster && echo classroom-key > ${XVM_KEY}`],
    [
      [hypervisor],
      'dnf -y install fence-virtd fence-virtd-libvirt fence-virtd-multicast && systemctl enable --now fence_virtd',
    ],
  ];
  const text = {
    ko: `${hypervisor}에서 fence_virtd가 실행 중이고, ${holders.join(', ')}에 키가 있습니다.`,
    en: `fence_virtd runs on ${hypervisor}, and its key is on ${holders.join(', ')}.`,
  };
  return [{ text, commands }];
}

export const keyPrerequisites = (setting: Setting): Prerequisite[] => [...sshKeys(setting), ...fenceDaemon(setting)];
