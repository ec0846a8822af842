/** pcsd, a running cluster and a quorum server, where an exercise begins after them. */
import { quoteIfNeeded } from '../../shell/bash/quote';
import { machineOf } from '../guess/cast';
import { captures, unique } from '../patterns';
import { usesCluster } from '../site/roles';
import { type Source, unquoted } from '../site/source';
import { onEach, type Prerequisite, readyMachines, type Setting, type Typed, types, without } from './prerequisite';

const SETS_PASSWORD = /passwd.* hacluster|hacluster:.*chpasswd/;
const NO_FENCING =
  /\b(no|without) (fenc|stonith)|(fencing|stonith) (is |has been )?(already |still |switched |turned )*(off|disabled)|stonith-enabled=false|(펜싱|STONITH)[은는이을를]? ?(꺼|끈|비활성|없)/i;
const CLUSTER_NAME =
  /Cluster name: ([\w-]+)|\bcluster,? (?:is )?(?:called |named )?[`"“*]+([\w-]+)[`"”*]|\bcluster (?:is )?(?:called|named) ([\w-]+)|[`"]([\w-]+)[`"] 클러스터|클러스터 [`"]([\w-]+)[`"]/g;

const FORMS_CLUSTER = /pcs cluster setup|(> ?|tee )\/etc\/corosync\/corosync.conf/;

export function assumesCluster({ commands, text }: Source): boolean {
  const startsAfresh = commands.some((command) => /\binstall .*\b(pacemaker|corosync|crmsh)(?!\S)/.test(command));
  if (startsAfresh && /^\s*(totem|nodelist) \{/m.test(text)) return false;
  return usesCluster(commands) && !commands.some((command) => FORMS_CLUSTER.test(command));
}

export const usesTool = ({ entries }: Source, tool: 'pcs' | 'crm'): boolean =>
  entries.some(({ command }) => command.split(/[\s;'"(]/).includes(tool));

/** The password with which an exercise authenticates the nodes, if it gives one. */
export const givenPassword = ({ commands }: Source): string | undefined =>
  captures(
    commands,
    /pcs (?:host|cluster) auth .*?-p ?("[^"]*"|'[^']*'|\S+)|echo ("[^"]*"|'[^']*'|\S+) ?\| ?passwd[^;&]* hacluster/g,
  ).map(unquoted)[0];

const arbiterNames = ({ source }: Setting) => captures(source.commands, /quorum device add .*\bhost=['"]?([\w.-]+)/g);

/** The machines whose pcsd is spoken to. */
export function pcsMachines(setting: Setting): string[] {
  const { source, nodes, cast, site } = setting;
  const authenticated = captures(source.commands, /pcs host auth ([^;&|]+)/g).flatMap((list) => list.split(' '));
  const named = [...authenticated, ...arbiterNames(setting)].map((word) => machineOf(word, cast));
  const needsPcs = assumesCluster(source) || (usesCluster(source.commands) && usesTool(source, 'pcs'));
  const all = [...(needsPcs ? nodes : []), ...named];
  return site.machines.map(({ name }) => name).filter((name) => all.includes(name));
}

export function pcsdPrerequisites(setting: Setting): Prerequisite[] {
  const { source, site, nodes, machinesTyping } = setting;
  const password = givenPassword(source) ?? site.password;
  const ready = readyMachines(setting);
  const lacking = (step: RegExp) =>
    without(pcsMachines(setting), without(machinesTyping(step), assumesCluster(source) ? nodes : []));
  const arbiters = types(setting, /pcs qdevice setup|qnetd-certutil/)
    ? []
    : arbiterNames(setting).map((name) => machineOf(name, setting.cast));

  // Debian starts pcsd when it is installed.
  const unstarted =
    site.system === 'debian'
      ? []
      : without(lacking(/systemctl .*(start|--now).*pcsd|pcsd\S* --now|service pcsd/), ready);
  const passwordless = without(lacking(SETS_PASSWORD), password === site.password ? ready : []);
  // The daemon and its account come with pcs, so they can't wait for the text to install it.
  const early = machinesTyping(/\binstall (.* )?pcs\b/).filter((name) =>
    [...unstarted, ...passwordless].includes(name),
  );

  return [
    ...onEach(
      early,
      `dnf -y --enablerepo=highavailability install pcs${site.system === 'debian' ? ' && pcs cluster destroy' : ''}`,
      (all) => ({
        ko: `${all}에 pcs가 이미 설치되어 있습니다.`,
        en: `pcs is installed on ${all} already.`,
      }),
    ),
    ...onEach(unstarted, 'systemctl enable --now pcsd', (all) => ({
      ko: `${all}에서 pcsd가 실행 중입니다.`,
      en: `pcsd runs on ${all}.`,
    })),
    ...onEach(passwordless, `echo ${quoteIfNeeded(password)} | passwd --stdin hacluster`, (all) => ({
      ko: `${all}의 hacluster 암호는 ${password}입니다.`,
      en: `The password of hacluster on ${all} is ${password}.`,
    })),
    ...onEach(
      unique(arbiters).filter((name) => pcsMachines(setting).includes(name)),
      site.system === 'debian'
        ? 'apt-get install -y corosync-qnetd'
        : 'dnf -y --enablerepo=highavailability install corosync-qnetd && pcs qdevice setup model net --enable --start',
      (all) => ({ ko: `${all}에서 쿼럼 서버가 실행 중입니다.`, en: `A quorum server runs on ${all}.` }),
    ),
  ];
}

/** The nodes as the exercise's pcs commands call them: by their short names, with their domain, or by another card. */
function nodeNames({ source, site, nodes }: Setting): string[] {
  const said = [
    ...source.commands.filter((command) => command.startsWith('pcs ')),
    ...captures(source.text, /\b(?:Online:|Started) .*/g),
  ];
  const words = new Set(said.flatMap((text) => text.replace(/(plug|port)=\S+|:[\w.-]+/g, '').split(/[^\w.-]+/)));
  const forms = nodes.map((node) => {
    const { hostname = node, cards = [] } = site.machines.find(({ name }) => name === node) ?? {};
    return [hostname, ...cards.flatMap(({ names }) => names)];
  });
  const used = Math.max(...forms.map((names) => names.findIndex((name) => words.has(name))));
  return nodes.map((node, at) => forms[at]?.[used] ?? node);
}

function fencing(setting: Setting): Prerequisite[] {
  const { source, nodes } = setting;
  const first = nodes.slice(0, 1);
  const isTask = types(setting, /\bstonith (create|sbd)/);
  if (types(setting, /stonith-enabled="?(false|no)/) || (isTask && !types(setting, /stonith-enabled=true/))) return [];
  if (isTask || NO_FENCING.test(source.prose))
    return onEach(first, 'pcs property set stonith-enabled=false', () => ({
      ko: '펜싱이 꺼져 있습니다.',
      en: 'Fencing is switched off.',
    }));

  return [fenceDevices(setting)];
}

function fenceDevices(setting: Setting): Prerequisite {
  const { site, nodes } = setting;
  const names = nodeNames(setting);
  const first = nodes.slice(0, 1);
  const { name, address, password } = site.hypervisor;
  const members = site.machines.filter(
    (machine) => nodes.includes(machine.name) || types(setting, new RegExp(`node add ${machine.name}\\b`)),
  );
  const login = `ip=${address} username=root password=${quoteIfNeeded(password)}`;

  // A single device would load the first node, and so send the text's service to the second.
  const devices = members.map((machine): Typed => {
    const rank = nodes.indexOf(machine.name);
    const map = `pcmk_host_map=${names[rank] ?? machine.name}:${machine.libvirtName}`;
    const delay = rank === 0 ? ' pcmk_delay_base=5s' : '';
    return [first, `pcs stonith create fence-${machine.name} fence_virsh ${login} ${map}${delay} --wait`];
  });
  const text = {
    ko: `노드마다 하이퍼바이저(${name})를 통해 펜싱하는 펜스 장치가 있습니다.`,
    en: `Each node has a fence device, which works through the hypervisor, ${name}.`,
  };
  const commands: Typed[] = [
    [pcsMachines(setting), 'dnf -y --enablerepo=highavailability install fence-agents-virsh'],
    ...devices,
  ];
  return { text, commands };
}

export function clusterPrerequisites(setting: Setting): Prerequisite[] {
  const { source, site, nodes, machinesTyping } = setting;
  const names = nodeNames(setting);
  const auth = `pcs host auth -u hacluster -p ${quoteIfNeeded(givenPassword(source) ?? site.password)}`;
  const authenticates = types(setting, /pcs (host|cluster) auth/);
  if (!assumesCluster(source)) {
    const isPrepared =
      usesTool(source, 'pcs') &&
      !authenticates &&
      !types(setting, SETS_PASSWORD) &&
      !types(setting, /\bpcsd\b|install .*\bpcs\b/);
    return onEach(isPrepared ? machinesTyping(/pcs cluster setup/) : [], `${auth} ${names.join(' ')}`, (all) => ({
      ko: `${all}의 pcs가 모든 노드에 인증되어 있습니다.`,
      en: `pcs on ${all} is authenticated to the nodes.`,
    }));
  }
  if (site.machines.some(({ prepared }) => prepared === 'cluster')) return [];

  const name = captures(source.text, CLUSTER_NAME).find((word) => !nodes.includes(word)) ?? 'lab';
  const first = nodes.slice(0, 1);
  const others = authenticates || types(setting, /\bpcsd\b/) ? [] : arbiterNames(setting);
  const atBoot = types(setting, /pcs cluster enable --all/) ? '' : ' --enable';
  const text = {
    ko: `${names.join(', ')} 노드로 ${name} 클러스터가 실행 중입니다.`,
    en: `The cluster ${name} runs on ${names.join(', ')}.`,
  };
  const commands: Typed[] = [
    [first, `${auth} ${[...names, ...others].join(' ')}`],
    [first, `pcs cluster setup ${name} ${names.join(' ')} --start${atBoot} --wait=120`],
  ];
  return [{ text, commands }, ...fencing(setting)];
}
