/** Flaws of design. The diagnosis doesn't see them, because everything works until a fault comes. */

import { entryOf } from '../../kernel/records';
import { volumeAt } from '../../machine/files';
import { releaseOf } from '../../pacemaker/release/profile';
import { readStatus } from '../../pacemaker/scheduler/state';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { descendant, walk } from '../../xml/walk';
import { findResources } from '../facts/primitives';
import { worldFacts } from '../facts/world-facts';
import { resourceOf } from '../judge/kills';
import { primitiveId, runsOn } from '../judge/roles';
import { directoriesOf } from '../judge/services';
import { fencedMachines, quorateNodes } from './fencing';
import type { Flaw, StressSymptom } from './finding';
import { SLOW_START_S } from './scenarios';
import type { Run } from './symptoms';

export function flawsBehind(symptom: StressSymptom, run: Run): Flaw[] {
  switch (symptom.kind) {
    case 'not-recovered':
      return [...unmonitored(run), ...notEnabled(run), ...evenSplit(run)];
    case 'unreachable':
      return notColocated(symptom, run);
    case 'wrong-answer':
      return localContent(symptom, run);
    case 'cannot-start':
      return tooSlow(symptom, run);
    case 'cannot-stop':
      return stopTimeout(symptom, run);
    case 'healthy-node-fenced':
      return failedStops(symptom.machine, run).flatMap((resource) => stopTimeout({ resource }, run));
    case 'not-rejoined':
      return notEnabledOn(symptom.machine, run);
    case 'fence-race':
      return [
        {
          kind: 'simultaneous-fencing',
          text: {
            ko: '양쪽의 펜싱 시점이 2초도 차이 나지 않습니다. 한쪽의 펜싱을 지연시키거나(pcmk_delay_base) 쿼럼 장치를 두면 살아남을 쪽이 정해집니다.',
            en: 'Both sides fence within 2 s of each other. A delay for one side (pcmk_delay_base) or a quorum device decides which survives.',
          },
        },
        ...quorumIgnored(run),
      ];
    case 'fence-loop':
      return [...quorateAlone(run), ...quorumIgnored(run)];
    case 'active-twice':
      return quorumIgnored(run);
    case 'lost-writes':
      return unsharedDisks(symptom.service, run);
    default:
      return [];
  }
}

const nodesIn = (world: World, { observer }: Run): Machine[] =>
  observer.baseline.topology.nodes.map(({ machine }) => entryOf(world.machines, machine) as Machine);

function unmonitored(run: Run): Flaw[] {
  const monitors = nodesIn(run.observer.baseline.world, run).flatMap(({ pacemaker }) =>
    Object.values(pacemaker?.executor.recurring ?? {}),
  );
  return run.faults.flatMap((fault): Flaw[] => {
    if (fault.kind !== 'kill') return [];
    const id = fault.resource;
    const intervals = monitors
      .filter(({ resource }) => primitiveId(resource) === id)
      .map(({ intervalMs }) => intervalMs);
    const seconds = Math.min(...intervals) / 1000;
    if (intervals.length === 0) {
      const ko = `${id} 리소스에 반복 실행되는 monitor 작업이 없어 클러스터가 장애를 알아채지 못합니다.`;
      return [
        {
          kind: 'no-monitor',
          text: { ko, en: `${id} has no recurring monitor, so the cluster never notices that it has died.` },
        },
      ];
    }
    if (seconds * 1000 < run.world.now - run.observer.baseline.world.now) return [];
    const ko = `${id} 리소스의 monitor 작업이 ${seconds}초마다 한 번만 실행됩니다.`;
    return [{ kind: 'rare-monitor', text: { ko, en: `${id} is monitored only every ${seconds} s.` } }];
  });
}

function notEnabled(run: Run): Flaw[] {
  const facts = worldFacts(run.world).machines;
  const names = nodesIn(run.world, run)
    .filter(
      ({ name, power, pacemaker }) =>
        power === 'running' && !pacemaker && !entryOf(facts, name)?.units.pacemaker?.enabled,
    )
    .map(({ name }) => name)
    .join(', ');
  if (names === '' || quorateNodes(run.world, run.observer).length > 0) return [];
  const ko = `${names}에서 부팅할 때 클러스터가 시작되지 않습니다(pcs cluster enable).`;
  return [
    { kind: 'not-enabled', text: { ko, en: `The cluster doesn't start at boot on ${names} (pcs cluster enable).` } },
  ];
}

function notEnabledOn(machine: string, { observer }: Run): Flaw[] {
  if (entryOf(worldFacts(observer.baseline.world).machines, machine)?.units.pacemaker?.enabled) return [];
  const ko = `${machine}에서 부팅할 때 클러스터가 시작되지 않습니다(pcs cluster enable).`;
  return [
    { kind: 'not-enabled', text: { ko, en: `The cluster doesn't start at boot on ${machine} (pcs cluster enable).` } },
  ];
}

const hasTimedOut = (resource: string, operation: string, { observer }: Run): boolean =>
  observer.entries.some(
    (entry) =>
      entry.kind === 'resource.failed' &&
      resourceOf(entry) === resource &&
      entry.facts.operation === operation &&
      /did not complete|timed out|timeout/i.test(String(entry.facts.reason)),
  );

function tooSlow({ resource }: { resource: string }, run: Run): Flaw[] {
  const isLate = ['start', 'promote', 'monitor'].some((operation) => hasTimedOut(resource, operation, run));
  if (!isLate || !run.faults.some(({ kind }) => kind === 'slow-start')) return [];
  const ko = `${resource} 리소스의 타임아웃이 짧아서 시작이 ${SLOW_START_S}초 늦어지면 실패합니다.`;
  const en = `The timeout of ${resource} leaves no room for a start that takes ${SLOW_START_S} s longer.`;
  return [{ kind: 'short-timeout', text: { ko, en } }];
}

const failedStops = (machine: string, { observer }: Run): string[] =>
  observer.entries
    .filter(
      (entry) => entry.kind === 'resource.failed' && entry.facts.operation === 'stop' && entry.machine === machine,
    )
    .map(resourceOf);

function stopTimeout({ resource }: { resource: string }, run: Run): Flaw[] {
  const { world } = run.observer.baseline;
  const cib = findResources(world, resource)?.cluster.cib;
  const cluster = cib && readStatus(cib, world.epoch + world.now, { release: releaseOf(world) });
  const [primitive] = cluster?.instancesOf(resource) ?? [];
  if (!cluster || !primitive || !hasTimedOut(resource, 'stop', run)) return [];
  const seconds = cluster.operation(primitive, 'stop', 0, null).timeoutMs / 1000;
  const ko = `${resource} 리소스의 stop 작업이 제한 시간(${seconds}초)보다 오래 걸립니다.`;
  return [
    {
      kind: 'short-timeout',
      text: { ko, en: `The stop of ${resource} takes longer than its timeout of ${seconds} s.` },
    },
  ];
}

/** The same request gets another answer from another node, and no shared file system is behind either. */
function localContent(
  { service, machine, problem }: Extract<StressSymptom, { kind: 'wrong-answer' }>,
  run: Run,
): Flaw[] {
  const { topology, observation } = run.observer.baseline;
  const isPage = problem.kind === 'other-content' || (problem.kind === 'http-error' && problem.status < 500);
  const hasMoved = observation.services.some((each) => each.service.id === service && !each.holders.includes(machine));
  if (!isPage || !hasMoved || topology.services.some((each) => directoriesOf(each).length > 0)) return [];
  const ko = `${service} 서비스의 페이지가 클러스터 파일 시스템에 있지 않고, 노드마다 페이지나 웹 서버 설정이 다릅니다.`;
  const en = `No file system of the cluster holds the pages of ${service}, and the nodes' own pages or web server settings differ.`;
  return [{ kind: 'local-content', text: { ko, en } }];
}

function evenSplit({ world, observer, faults }: Run): Flaw[] {
  const isEven = faults.some((fault) => fault.kind === 'split' && fault.sides[0].length === fault.sides[1].length);
  const hasFenced = fencedMachines(observer).length > 0;
  if (!isEven || hasFenced || quorateNodes(world, observer).length > 0) return [];
  return [
    {
      kind: 'even-split',
      text: {
        ko: '어느 쪽도 과반수가 아닙니다. 쿼럼 장치나 auto_tie_breaker가 동작하면 한쪽이 쿼럼을 얻습니다.',
        en: 'Neither half has a majority. A working quorum device or auto_tie_breaker gives one of them quorum.',
      },
    },
  ];
}

function quorateAlone({ observer: { entries } }: Run): Flaw[] {
  const boot = entries.find(({ kind }) => kind === 'power.booted');
  const gained = entries.find(
    ({ kind, id, machine }) => kind === 'quorum.gained' && boot && id > boot.id && machine === boot.machine,
  );
  if (!gained) return [];
  const ko = `${gained.machine} 노드가 부팅 후 다른 노드를 만나지 않고도 쿼럼을 얻습니다. wait_for_all을 켜면 이를 막을 수 있습니다.`;
  const en = `After its boot, ${gained.machine} gains quorum without having seen the others. wait_for_all prevents that.`;
  return [{ kind: 'no-wait-for-all', text: { ko, en } }];
}

function notColocated(
  { service, machine, address }: Extract<StressSymptom, { kind: 'unreachable' }>,
  run: Run,
): Flaw[] {
  const { owner: virtualIp, holders = [] } =
    run.observer.latest.addresses.find((each) => each.address === address) ?? {};
  const holder = nodesIn(run.world, run).find(({ name }) => holders.includes(name) && !run.observer.isolated.has(name));
  if (!holder || holder.name === machine) return [];
  const ko = `${service} 서비스는 ${machine}에서, 가상 IP ${virtualIp} 리소스는 ${holder.name}에서 실행됩니다. 둘을 같은 노드에 두는 그룹이나 필수 코로케이션 제약 조건이 없습니다.`;
  const en = `${service} runs on ${machine} and its virtual IP ${virtualIp} on ${holder.name}. No group or mandatory colocation keeps them together.`;
  return [{ kind: 'not-colocated', text: { ko, en } }];
}

function quorumIgnored(run: Run): Flaw[] {
  const cib = nodesIn(run.observer.baseline.world, run)[0]?.pacemaker?.cib;
  const options = cib && descendant(cib, 'configuration', 'crm_config');
  const isIgnored = [...(options ? walk(options) : [])].some(
    ({ attributes }) => attributes.name === 'no-quorum-policy' && attributes.value === 'ignore',
  );
  if (!isIgnored) return [];
  const ko = 'no-quorum-policy=ignore 설정 때문에 쿼럼이 없는 파티션도 리소스를 실행하고 펜싱합니다.';
  const en = 'With no-quorum-policy=ignore, a partition without quorum still runs resources and fences.';
  return [{ kind: 'quorum-ignored', text: { ko, en } }];
}

function unsharedDisks(id: string, run: Run): Flaw[] {
  const { world: before, topology } = run.observer.baseline;
  const service = topology.services.find((each) => each.id === id);
  const then = service && nodesIn(before, run).find((machine) => runsOn(machine, service));
  const [now] = service ? run.observer.holders(service) : [];
  if (!then || !now) return [];
  return service.primitives.flatMap(({ directory }): Flaw[] => {
    if (!directory || volumeAt(then, directory)?.disk?.uuid === volumeAt(now, directory)?.disk?.uuid) return [];
    const ko = `${directory}에 마운트되는 파일 시스템이 ${then.name}, ${now.name}에서 서로 다릅니다.`;
    const en = `${now.name} mounts another file system on ${directory} than ${then.name} does.`;
    return [{ kind: 'different-disks', text: { ko, en } }];
  });
}
