import { fenceAgent } from '../../agents/stonith/run';
import { entryOf } from '../../kernel/records';
import type { Runtime } from '../../kernel/runtime';
import { type Attempt, trace } from '../../kernel/trace';
import { checkPassword } from '../../machine/accounts';
import { domainName } from '../../machine/domain';
import { hostMapIn } from '../../pacemaker/fencer/hosts';
import { agentAction } from '../../pacemaker/fencer/limits';
import { domainUuid } from '../../programs/virt/hypervisor/domains';
import type { CommandResult } from '../../shell/command';
import { firstOutputLine } from '../../simulation/scripts/sandbox';
import { joined, type Translated } from '../../text/translated';
import type { Stop } from '../../world/refusal';
import type { World } from '../../world/world';
import type { ClusterNode } from '../facts/clusters';
import type { Primitive } from '../facts/primitives';
import { describeStop } from '../refusals/describe';
import { mayCover } from '../review/cib/fence-coverage';
import { type Cause, on } from './cause';
import { allAddresses, connectionCauses, hostNamesOf } from './connection';
import { experiment, LIMIT_MS, TIMED_OUT } from './experiment';
import { nearName } from './near-names';
import { definitionCauses } from './parameters';
import { type Start, update } from './start';

/** Agents that log in by ssh. */
const BY_SSH = ['fence_virsh', 'fence_vbox'];
/** Agents whose plugs are the hypervisor's machines. */
const BY_MACHINE_NAME = [
  'fence_virsh',
  'fence_xvm',
  'fence_virt',
  'fence_vbox',
  'fence_vmware_rest',
  'fence_vmware_soap',
];

export const hostMapOf = ({ parameters }: Primitive) => [...hostMapIn(parameters.pcmk_host_map)];

/** A device's pcmk_host_map in which these nodes lead to their own machines, without the entry for `stray`. */
export const withMapping = (device: Primitive, nodes: readonly ClusterNode[], stray?: string): string =>
  [...new Map([...hostMapOf(device), ...nodes.map(({ name, machine }) => [name, domainName(machine)] as const)])]
    .filter(([node]) => node !== stray)
    .map((entry) => entry.join(':'))
    .sort()
    .join(';');

/** The name under which a device has a parameter that has a deprecated spelling too. */
const spelling = ({ parameters }: Primitive, ...names: string[]) =>
  names.find((name) => Object.hasOwn(parameters, name));

const showConfig = ({ machine, primitive }: Start) => on(machine, `pcs stonith config ${primitive.id}`);

/** Runs the device's agent as the fencer would. */
async function ask({ world, primitive, machine }: Start, request: string, options: Record<string, string> = {}) {
  const { type, parameters } = primitive;
  const action = agentAction(primitive, request, fenceAgent(machine, type)?.actions);
  const lines = Object.entries({ ...parameters, ...options, action }).filter(([name]) => !name.startsWith('pcmk_'));
  const stdin = lines.map(([name, value]) => `${name}=${value}\n`).join('');
  const attempts: Attempt[] = [];
  const onAttempt: Runtime['onAttempt'] = (attempt, from) => {
    // The cluster runs the agents of other devices in the copy too.
    if (from === machine.name && lines.some(([, value]) => value === attempt.target)) attempts.push(attempt);
  };
  const answer = await experiment(world, on(machine, `/usr/sbin/${type}`), { stdin, onAttempt });
  if (!answer) return null;

  const last = attempts.at(-1);
  const stop = last && answer.status !== 0 ? trace(world, machine.name, last)?.stop : undefined;
  return { status: answer.status, stop, why: whyFailed(world, machine.name, answer, stop) };
}

/** Agents print one error for many mistakes, so the refusal of their last attempt comes first. */
function whyFailed(world: World, from: string, answer: CommandResult & { world: World }, stop?: Stop): Translated {
  if (entryOf(answer.world.machines, from)?.power !== 'running')
    return {
      ko: `에이전트를 실행한 ${from} 자신의 전원이 꺼집니다.`,
      en: `It switches off ${from}, on which it runs.`,
    };
  if (stop) return describeStop(world, from, stop).text;
  const said = firstOutputLine(answer).replace(/^[\d\-:, ]+ERROR: /, '') || `exit status ${answer.status}`;
  return { ko: said, en: said };
}

/** Why a fence device doesn't work from a machine, whichever node is to be fenced. */
export async function deviceCauses(start: Start): Promise<Cause[]> {
  const { world, primitive: device, machine: from } = start;
  const works = async (options = {}) => (await ask(start, 'monitor', options))?.status === 0;
  const answer = await ask(start, 'monitor');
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
  const login = answer.stop && loginCause(start, answer.stop);
  const text = {
    ko: `${from.name}에서 펜스 장치(${id})의 에이전트가 실패합니다: ${answer.why.ko}`,
    en: `The agent of the fence device ${id} fails on ${from.name}: ${answer.why.en}`,
  };
  return [{ kind: 'device-failed', resource: id, machine: from.name, text, look: showConfig(start), ...login }];
}

/** The right password is never told: an administrator couldn't read it from the cluster either. */
function loginCause({ world, primitive: device, machine: from }: Start, stop: Stop): Omit<Cause, 'text'> | undefined {
  const { reason, machine, subject: user } = stop;
  const server = entryOf(world.machines, machine);
  const base = { kind: 'device-login', subject: `${user}@${machine}`, machine } as const;
  if (reason === 'password.wrong') return { ...base, cure: SET_PASSWORD };
  if (reason !== 'account.unknown' || !server) return undefined;

  const { password, passwd = '' } = device.parameters;
  const option = spelling(device, 'username', 'login');
  const isRoot = option !== undefined && checkPassword(server, 'root', password ?? passwd);
  return { ...base, ...(isRoot && { fix: update(from, device, option, 'root') }) };
}

const SET_PASSWORD = {
  ko: '`pcs stonith update` 명령으로 현재 암호를 설정합니다.',
  en: 'Set the current password with `pcs stonith update`.',
};

/** Why a device that works doesn't switch off this node: its plug doesn't exist, or is another machine. */
export async function plugCauses(start: Start, target: ClusterNode): Promise<Cause[]> {
  const { world, cluster, primitive: device } = start;
  const { id, type, parameters } = device;
  const fixed = spelling(device, 'plug', 'port');
  const map = hostMapIn(parameters.pcmk_host_map);
  const plugOf = ({ name }: ClusterNode) => entryOf(parameters, fixed ?? '') ?? map.get(name) ?? name;
  const isWrong = (node: ClusterNode) => ![domainName(node.machine), domainUuid(node.machine)].includes(plugOf(node));
  const { name } = target.machine;
  const base = { subject: `${id}@${name}`, resource: id, machine: name, look: showConfig(start) };
  if (BY_MACHINE_NAME.includes(type) && isWrong(target)) {
    // The map is one value, so cures for single entries would undo each other.
    const covered = cluster.nodes.filter((node) => node === target || mayCover(parameters, node));
    const wrong = covered.filter(isWrong);
    const fix = update(
      cluster.machine,
      device,
      fixed ?? 'pcmk_host_map',
      fixed ? domainName(target.machine) : withMapping(device, wrong),
    );
    const isOther = (node: ClusterNode) => Object.values(world.machines).map(domainName).includes(plugOf(node));
    const texts = wrong.map((node) => ({
      ko: `펜스 장치(${id})가 ${node.name} 노드를 ${isOther(node) ? '다른' : '존재하지 않는'} 머신(${plugOf(node)})에 대응시킵니다. 이 노드의 머신 이름은 ${domainName(node.machine)}입니다.`,
      en: `The fence device ${id} maps ${node.name} to ${plugOf(node)}, which ${isOther(node) ? 'is another machine' : "doesn't exist"}. The node's machine is called ${domainName(node.machine)}.`,
    }));
    if (fixed)
      texts.unshift({
        ko: `${fixed}=${plugOf(target)} 설정은 pcmk_host_map보다 우선하며 모든 노드에 적용됩니다.`,
        en: `${fixed}=${plugOf(target)} applies to every node, and overrides pcmk_host_map.`,
      });
    const kind = isOther(target) ? 'wrong-machine' : 'unknown-plug';
    // A fixed plug on a device for several nodes can't be right for all of them.
    return [{ ...base, kind, text: joined(...texts), ...((!fixed || covered.length === 1) && { fix }) }];
  }
  const answer = await ask(start, 'reboot', { plug: plugOf(target), nodename: target.name });
  if (!answer || answer.status === 0) return [];
  const text =
    answer.status === TIMED_OUT
      ? {
          ko: `펜스 장치(${id})가 ${LIMIT_MS / 1000}초 안에 ${name} 노드의 펜싱을 끝내지 못합니다.`,
          en: `The fence device ${id} doesn't finish fencing ${name} within ${LIMIT_MS / 1000} s.`,
        }
      : {
          ko: `펜스 장치(${id})가 ${name} 노드를 펜싱하지 못합니다: ${answer.why.ko}`,
          en: `The fence device ${id} fails to fence ${name}: ${answer.why.en}`,
        };
  return [{ ...base, kind: 'device-failed', text }];
}
