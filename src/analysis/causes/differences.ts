/** How a node on which a service fails differs from another one, or from itself before, in what the resources use. */

import { serverOf } from '../../agents/facts/servers';
import { entryOf } from '../../kernel/records';
import { parentPath, peekInode, readFileIfThere } from '../../machine/files';
import { portTaken } from '../../network/sockets';
import { groupName, userName } from '../../programs/system/coreutils/accounts';
import { quoteIfNeeded } from '../../shell/bash/quote';
import { isUnder } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import { type Cause, on, onEach } from '../diagnosis/cause';
import { missingAccessRules, unreplicatedCommits } from '../diagnosis/pgsql';
import { isReplicatedDatabase } from '../facts/primitives';
import { isSocketOf } from '../judge/listeners';
import { directoriesOf } from '../judge/services';
import type { StressSymptom } from '../stress/finding';
import type { Run } from '../stress/symptoms';
import { machinesOf } from '../stress/topology';
import { pathsOf } from '../stress/uses';
import { copyCommand } from './copy';
import { sharedFileCauses } from './shared-files';
import { localLuns, unsharedData } from './unshared-data';

/** Nodes rightly differ here. The data of a database must never be copied over another's. */
const RUNTIME_PATH = /^\/($|root$|(var\/)?(run|log|lib|tmp)\b|dev\b|proc\b|sys\b)|\/logs\//;

export async function differences(symptom: StressSymptom, run: Run, diagnosed: readonly Cause[]): Promise<Cause[]> {
  const { world, topology, observation } = run.observer.baseline;
  const id = 'service' in symptom ? symptom.service : 'resource' in symptom ? symptom.resource : diagnosed[0]?.resource;
  const { service, holders = [] } =
    observation.services.find(({ service }) => [service, ...service.primitives].some((each) => each.id === id)) ?? {};
  if (!service) return [];
  const database = service.primitives.find(isReplicatedDatabase);
  if (symptom.kind === 'lost-writes' && symptom.directory?.startsWith('/') === false)
    return localLuns(service, entryOf(world.machines, holders[0] ?? ''));
  if (symptom.kind === 'lost-writes')
    return database ? unreplicatedCommits(database, machinesOf(topology, world)) : unsharedData(symptom, run, holders);
  const rules = database ? missingAccessRules(database, machinesOf(topology, world)) : [];
  if (rules.length > 0) return rules;
  const name = 'machine' in symptom ? symptom.machine : diagnosed.find((each) => each.resource)?.machine;
  const other = [...holders, ...topology.nodes.map(({ machine }) => machine)].find((each) => each !== name);
  const [failing, working] = [name, other].map((each) => entryOf(world.machines, each ?? ''));
  if (!failing || !working) return [];
  const mounts = topology.services.flatMap(directoriesOf);
  // Routers are meant to differ in their priority.
  const alike = service.primitives.filter(({ type }) => !topology.isVrrp || type !== 'keepalived');
  const ofPrimitives = alike.flatMap((primitive) => {
    const read = [working, failing].flatMap((machine) => pathsOf({ primitive, service, machine }));
    const local = read.filter((path) => !mounts.some((mount) => isUnder(path, mount)));
    const names = [primitive.type, ...(serverOf(primitive.type)?.configNames ?? [])];
    const settings = names
      .flatMap((each) => [each, `${each}.conf`, `sysconfig/${each}`, `systemd/system/${each}.service`])
      .flatMap((path) => [`/etc/${path}`, `/etc/${path}.d`]);
    const paths = [...settings, ...local.filter((path) => !RUNTIME_PATH.test(path))];
    const files = new Set(paths.flatMap((path) => [...filesAt(working, path), ...filesAt(failing, path)]));
    const directories = read.flatMap((path) => [path, parentPath(path)]);
    return [
      ...takenPorts(primitive, failing, working),
      ...[...new Set(directories)].flatMap((path) => lostDirectory(path, failing, run)),
      ...[...files].flatMap((path) => [fileDifference, accessDifference].flatMap((by) => by(path, failing, working))),
    ];
  });
  return [...sharedFileCauses(mounts, failing, working), ...ofPrimitives];
}

/** The other programs that listen where a resource's server does on the node that works. */
function takenPorts({ id, type }: { id: string; type: string }, failing: Machine, working: Machine): Cause[] {
  const needed = working.network.sockets.filter((socket) => isSocketOf(type, socket) && portTaken(failing, socket));
  return failing.network.sockets.flatMap((socket): Cause[] => {
    const { port, protocol, process, unit } = socket;
    if (isSocketOf(type, socket) || !needed.some((each) => each.port === port && each.protocol === protocol)) return [];
    const text = {
      ko: `${id} 리소스에 필요한 ${port}번 포트를 ${failing.name}에서는 ${process} 프로세스가 사용하고 있습니다.`,
      en: `On ${failing.name}, ${process} already listens on port ${port}, which ${id} needs.`,
    };
    const fix = unit && unit !== 'pacemaker.service' ? on(failing, `systemctl disable --now ${unit}`) : undefined;
    return [{ kind: 'port-taken', subject: `${failing.name}:${port}`, resource: id, text, fix }];
  });
}

function filesAt(machine: Machine, path: string): string[] {
  const inode = peekInode(machine, path, { follow: false });
  if (inode?.kind !== 'directory') return inode?.kind === 'file' ? [path] : [];
  return [path, ...Object.keys(inode.entries).flatMap((name) => filesAt(machine, `${path}/${name}`))];
}

/** Owners go by name, since their ids may differ between nodes. */
function accessOf(machine: Machine, path: string) {
  const inode = peekInode(machine, path);
  if (!inode) return undefined;
  const [owner, mode] = [`${userName(machine, inode.uid)}:${groupName(machine, inode.gid)}`, inode.mode.toString(8)];
  const file = quoteIfNeeded(path);
  return { text: `${owner} ${mode}`, command: `chown ${owner} ${file} && chmod ${mode} ${file}` };
}

function accessDifference(path: string, failing: Machine, working: Machine): Cause[] {
  const [own, theirs] = [failing, working].map((machine) => accessOf(machine, path));
  if (!own || !theirs || own.text === theirs.text) return [];
  const text = {
    ko: `${path}의 소유자와 권한이 ${failing.name}에서는 ${own.text}, ${working.name}에서는 ${theirs.text}입니다.`,
    en: `The owner and mode of ${path} are ${own.text} on ${failing.name}, but ${theirs.text} on ${working.name}.`,
  };
  return [{ kind: 'access-differs', subject: `${failing.name}:${path}`, text, fix: on(failing, theirs.command) }];
}

function lostDirectory(path: string, before: Machine, { world, observer }: Run): Cause[] {
  const [was, is] = [before, entryOf(world.machines, before.name)].map((each) => each && peekInode(each, path));
  if (was?.kind !== 'directory' || is || !/^\/((var\/)?run|dev\/shm)\/[\w./-]+$/.test(path)) return [];
  const text = {
    ko: `${path} 디렉터리는 메모리에 있어 재부팅하면 사라지며, 다시 만들어지지 않습니다.`,
    en: `The directory ${path} is kept in memory, and nothing creates it again after a reboot.`,
  };
  const dropIns = '/etc/systemd/system/pacemaker.service.d';
  const setting = `ExecStartPre=/bin/sh -c "mkdir -p ${path} && ${accessOf(before, path)?.command}"`;
  const fix = `mkdir -p ${dropIns} && printf '[Service]\\n${setting}\\n' >> ${dropIns}/directories.conf`;
  const nodes = observer.baseline.topology.nodes.map(({ machine }) => machine);
  return [{ kind: 'directory-lost', subject: path, text, commands: onEach(nodes, fix) }];
}

function fileDifference(path: string, failing: Machine, working: Machine): Cause[] {
  const [own, theirs] = [failing, working].map((machine) => readFileIfThere(machine, path));
  if (own === theirs) return [];
  const onlyIn = (one = '', other = '') =>
    one.split('\n').find((line) => /^\s*[^#\s]/.test(line) && !other.split('\n').includes(line));
  const [holder, line] = onlyIn(own, theirs) ? [failing, onlyIn(own, theirs)] : [working, onlyIn(theirs, own)];
  const [a, b, quoted] = [failing.name, working.name, line?.trim().slice(0, 80)];
  const state =
    own === undefined
      ? {
          ko: `${b}에 있는 ${path} 파일이 ${a}에는 없습니다.`,
          en: `On ${a}, ${path} is missing, although ${b} has it.`,
        }
      : { ko: `${a}의 ${path} 파일이 ${b}의 것과 다릅니다.`, en: `On ${a}, ${path} differs from the one on ${b}.` };
  const text = {
    ko: `${state.ko}${quoted ? ` 다음 줄은 ${holder.name}에만 있습니다: ${quoted}` : ''}`,
    en: `${state.en}${quoted ? ` Only ${holder.name} has the line: ${quoted}` : ''}`,
  };
  const file = quoteIfNeeded(path);
  const mkdir = peekInode(failing, parentPath(path)) ? '' : `mkdir -p ${quoteIfNeeded(parentPath(path))} && `;
  const reload = isUnder(path, '/etc/systemd') ? ' && systemctl daemon-reload' : '';
  const fix = theirs === undefined ? `mv ${file} /root/` : mkdir + copyCommand(working, failing, file);
  const kind = isUnder(path, '/etc') ? 'file-differs' : 'local-content';
  return [{ kind, subject: `${a}:${path}`, machine: a, text, commands: [on(failing, fix + reload)] }];
}
