import { entryOf } from '../../kernel/records';
import { checkPassword, findUser } from '../../machine/accounts';
import { reach } from '../../network/reach';
import { resolveHost } from '../../network/resolve';
import { hostMapIn } from '../../pacemaker/fencer/hosts';
import { firstOutputLine } from '../../simulation/scripts/sandbox';
import type { ClusterNode } from '../facts/clusters';
import type { Primitive } from '../facts/primitives';
import { type Cause, on } from './cause';
import { allAddresses, connectionCauses, hostNamesOf } from './connection';
import { experiment } from './experiment';
import { nearName } from './near-names';
import { definitionCauses } from './parameters';
import { type Start, update } from './start';

/** Agents that log in by ssh. */
const BY_SSH = ['fence_virsh'];
/** Agents whose plugs are the hypervisor's machines. */
const BY_MACHINE_NAME = ['fence_virsh', 'fence_xvm', 'fence_virt'];

export const hostMapOf = ({ parameters }: Primitive) => [...hostMapIn(parameters.pcmk_host_map)];

/** A device's pcmk_host_map in which a node leads to its own machine, instead of the entry for `replaced`. */
export const withMapping = (device: Primitive, { name, machine }: ClusterNode, replaced = name): string =>
  [...hostMapOf(device).filter(([node]) => node !== replaced), [name, machine.name]]
    .map((entry) => entry.join(':'))
    .sort()
    .join(';');

/** The name under which a device has a parameter that has a deprecated spelling too. */
const spelling = ({ parameters }: Primitive, ...names: string[]) =>
  names.find((name) => Object.hasOwn(parameters, name));

/** Runs the device's agent as the fencer would. */
async function ask({ world, primitive: { type, parameters }, machine }: Start, options: Record<string, string>) {
  const lines = Object.entries({ ...parameters, ...options }).filter(([name]) => !name.startsWith('pcmk_'));
  const stdin = lines.map(([name, value]) => `${name}=${value}\n`).join('');
  const answer = await experiment(world, on(machine, `/usr/sbin/${type}`), { stdin });
  return answer && { status: answer.status, said: firstOutputLine(answer).replace(/^[\d\-:, ]+ERROR: /, '') };
}

/** Why a fence device doesn't work from a machine, whichever node is to be fenced. */
export async function deviceCauses(start: Start): Promise<Cause[]> {
  const { world, primitive: device, machine: from } = start;
  const works = async (options = {}) => (await ask(start, { ...options, action: 'monitor' }))?.status === 0;
  const answer = await ask(start, { action: 'monitor' });
  if (!answer || answer.status === 0) return [];
  const definition = await definitionCauses(start);
  if (definition.length > 0) return definition;
  const { id, type, parameters } = device;
  const option = spelling(device, 'ip', 'ipaddr');
  const host = entryOf(parameters, option ?? '') ?? '';
  const port = BY_SSH.includes(type) ? Number(parameters.ipport ?? 22) : undefined;
  const [network] = option ? connectionCauses(world, from, host, port) : [];
  if (network && option) {
    const near = nearName(host, [...allAddresses(world), ...hostNamesOf(from)]);
    const isTypo = near !== undefined && (await works({ [option]: near }));
    const text = {
      ko: `펜스 장치(${id})가 ${option}=${host}에 연결하지 못합니다. ${network.text.ko}`,
      en: `The fence device ${id} can't connect to ${option}=${host}. ${network.text.en}`,
    };
    const typo = isTypo && { subject: id, fix: update(from, device, option, near) };
    return [{ subject: network.machine, ...network, resource: id, text, ...typo }];
  }
  const login = port === undefined ? undefined : loginCause(start, host);
  if (login) return [login];
  const text = {
    ko: `${from.name}에서 펜스 장치(${id})의 에이전트가 실패합니다: ${answer.said}`,
    en: `The agent of the fence device ${id} fails on ${from.name}: ${answer.said}`,
  };
  return [
    { kind: 'device-failed', resource: id, machine: from.name, text, look: on(from, `pcs stonith config ${id}`) },
  ];
}

/** The right password is never told: an administrator couldn't read it from the cluster either. */
function loginCause({ world, primitive: device, machine: from }: Start, host: string): Cause | undefined {
  const { id, parameters } = device;
  const way = reach(world, from.name, resolveHost(world, from.name, host)[0] ?? host);
  const server = way.kind === 'connected' ? world.machines[way.machine] : undefined;
  const user = parameters.username ?? parameters.login ?? 'root';
  const password = parameters.password ?? parameters.passwd;
  if (!server) return undefined;
  const base = {
    kind: 'device-login',
    subject: `${user}@${server.name}`,
    resource: id,
    machine: server.name,
    look: on(from, `pcs stonith config ${id}`),
  } as const;
  if (!findUser(server, user)) {
    const text = {
      ko: `펜스 장치(${id})가 로그인하는 ${user} 계정이 ${server.name}에 없습니다.`,
      en: `The fence device ${id} logs in as ${user}, but ${server.name} has no such account.`,
    };
    const option = spelling(device, 'username', 'login');
    const isRoot = option !== undefined && checkPassword(server, 'root', password ?? '');
    return { ...base, text, ...(isRoot && { fix: update(from, device, option, 'root') }) };
  }
  if (!password || checkPassword(server, user, password)) return undefined;
  const text = {
    ko: `펜스 장치(${id})의 암호가 ${server.name}의 ${user} 계정 암호와 다릅니다.`,
    en: `The password of the fence device ${id} is not that of ${user} on ${server.name}.`,
  };
  const cure = {
    ko: '`pcs stonith update` 명령으로 현재 암호를 설정합니다.',
    en: 'Set the current password with `pcs stonith update`.',
  };
  return { ...base, text, cure };
}

/** Why a device that works doesn't switch off this node: its plug doesn't exist, or is another machine. */
export async function plugCauses(start: Start, target: ClusterNode): Promise<Cause[]> {
  const { world, cluster, primitive: device, machine: from } = start;
  const { id, type, parameters } = device;
  const fixed = spelling(device, 'plug', 'port');
  const plug = entryOf(parameters, fixed ?? '') ?? hostMapIn(parameters.pcmk_host_map).get(target.name) ?? target.name;
  const { name, uuid } = target.machine;
  const base = { subject: `${id}@${name}`, resource: id, machine: name, look: on(from, `pcs stonith config ${id}`) };
  if (BY_MACHINE_NAME.includes(type) && plug !== name && plug !== uuid) {
    const fix = fixed
      ? update(cluster.machine, device, fixed, name)
      : update(cluster.machine, device, 'pcmk_host_map', withMapping(device, target));
    const isOther = Object.hasOwn(world.machines, plug);
    const text = {
      ko: `펜스 장치(${id})가 ${target.name} 노드를 ${isOther ? '다른' : '존재하지 않는'} 머신(${plug})에 대응시킵니다. 이 노드의 머신 이름은 ${name}입니다.`,
      en: `The fence device ${id} maps ${target.name} to ${plug}, which is ${isOther ? 'another' : 'no'} machine. The node's machine is called ${name}.`,
    };
    // A fixed plug on a device for several nodes can't be right for all of them.
    const isShared =
      fixed !== undefined &&
      cluster.nodes.some((node) => node !== target && (parameters.pcmk_host_list ?? node.name).includes(node.name));
    return [{ ...base, kind: isOther ? 'wrong-machine' : 'unknown-plug', text, ...(!isShared && { fix }) }];
  }
  const answer = await ask(start, { action: 'reboot', plug, nodename: target.name });
  if (!answer || answer.status === 0) return [];
  const text = {
    ko: `펜스 장치(${id})가 ${name} 노드를 펜싱하지 못합니다: ${answer.said}`,
    en: `The fence device ${id} fails to fence ${name}: ${answer.said}`,
  };
  return [{ ...base, kind: 'device-failed', text }];
}
