/** What was there instead, when an author's condition or probe fails in a trial. Such a check only knows that it is false. */

import { clustersOf } from '../../analysis/facts/clusters';
import { primitivesIn } from '../../analysis/facts/primitives';
import { selectedResources } from '../../analysis/facts/selected-resources';
import { worldFacts } from '../../analysis/facts/world-facts';
import { machinesWith } from '../../analysis/judge/endpoints';
import { longWaitText } from '../../analysis/recovery/messages';
import { waitsIn } from '../../analysis/recovery/waits';
import { QUIET_MS } from '../../analysis/recovery/watch';
import { entryOf } from '../../kernel/records';
import { readFileIfThere } from '../../machine/files';
import type { CommandResult } from '../../shell/command';
import { pcsForm } from '../../simulation/scripts/pcs-form';
import { firstOutputLine } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { compileFormula } from '../expressions/predicate';
import { ANY } from '../expressions/syntax-tree';
import type { ProbeFile } from '../format/schema';
import { runProbe } from './checks';
import { withMachines } from './machine-references';
import { shortened } from './quoted-command';

const SENTENCES_MAX = 3;

const MEMBERSHIP = /\b(quorate|members|online|offline)\b/;
const PLACEMENT = /\b(runs|resources?|addresses)\b/;
const MOVE = /\b(pcs (resource (move|ban|relocate)|node standby)|crm_resource)\b/;

const verb = (subjects: readonly string[], one: string, several: string) => (subjects.length === 1 ? one : several);

/** The names that share each value. */
function byValue(pairs: readonly (readonly [name: string, value: string])[]): [string, string[]][] {
  const groups = new Map<string, string[]>();
  for (const [name, value] of pairs) groups.set(value, [...(groups.get(value) ?? []), name]);
  return [...groups];
}

function membership(world: World): Translated[] {
  const partitions = clustersOf(world).map(({ machine, nodes }) => {
    const online = nodes.filter((node) => node.online || node.machine === machine).map((node) => node.machine.name);
    const isQuorate = machine.corosync?.quorum.quorate;
    return {
      ko: `${online.join(', ')} 노드의 파티션에 쿼럼이 ${isQuorate ? '있습니다' : '없습니다'}.`,
      en: `${online.join(', ')} ${verb(online, 'is alone in', 'form')} a partition ${isQuorate ? 'with' : 'without'} quorum.`,
    };
  });
  return partitions.length > 0 ? partitions : [{ ko: '실행 중인 클러스터가 없습니다.', en: 'No cluster is running.' }];
}

/** A group is named as a whole if all its members are in one place. What is stopped comes first. */
function placement(world: World): Translated[] {
  const [cluster, ...others] = clustersOf(world);
  if (!cluster) return [];
  // Each partition has its own idea of where things run.
  if (others.some(({ machine }) => machine.corosync?.quorum.quorate)) return membership(world);
  const places = primitivesIn(cluster.cib)
    .filter((primitive) => primitive.class !== 'stonith')
    .map(({ id, parents }) => ({
      id,
      top: parents[0] ?? id,
      on: selectedResources(world, id)[0]?.machines.join(', ') ?? '',
    }));
  const named = new Map(
    places.map(({ id, top, on }) => [places.every((other) => other.top !== top || other.on === on) ? top : id, on]),
  );
  return byValue([...named])
    .sort(([one], [other]) => one.length - other.length)
    .map(([on, ids]) => {
      const names = ids.join(', ');
      return on === ''
        ? { ko: `${names} 리소스가 실행되고 있지 않습니다.`, en: `${names} ${verb(ids, 'is', 'are')} not running.` }
        : { ko: `${names} 리소스가 ${on}에서 실행됩니다.`, en: `${names} ${verb(ids, 'runs', 'run')} on ${on}.` };
    });
}

/** A machine that the expression computes may be any that has the file. */
function files(expression: string, world: World): Translated[] {
  return [...expression.matchAll(/\bfile\((?:['"]([^'"]+)['"]|[^,]+), *['"]([^'"]+)['"]\)/g)].flatMap(
    ([, named, path = '']) => {
      const contents = Object.values(world.machines)
        .filter(({ name }) => name === (named ?? name))
        .map((machine) => [machine.name, readFileIfThere(machine, path) ?? ''] as const)
        .filter(([, content]) => content !== '');
      if (contents.length === 0)
        return {
          ko: `${named ?? '모든 머신'}에서 ${path} 파일이 없거나 비어 있습니다.`,
          en: `${path} is missing or empty on ${named ?? 'every machine'}.`,
        };
      return byValue(contents).map(([content, machines]) => {
        const [on, text] = [machines.join(', '), shortened(JSON.stringify(content))];
        return { ko: `${on}의 ${path} 파일 내용은 ${text}입니다.`, en: `${path} on ${on} contains ${text}.` };
      });
    },
  );
}

/** Who has each address that the expression looks for. Pacemaker's view doesn't show one that is up twice. */
function holders(expression: string, world: World): Translated[] {
  const sought = /\baddresses\b/.test(expression) ? expression.match(/(?<=['"])\d+(\.\d+){3}(?=['"])/g) : null;
  return [...new Set(sought)].map((address) => {
    const machines = machinesWith(world, address).map(({ name }) => name);
    const on = machines.join(', ');
    return on === ''
      ? { ko: `${address} 주소를 가진 머신이 없습니다.`, en: `No machine has ${address}.` }
      : { ko: `${address} 주소가 ${on}에 있습니다.`, en: `${on} ${verb(machines, 'has', 'have')} ${address}.` };
  });
}

const fieldAt = (facts: unknown, path: readonly string[]): unknown =>
  path.reduce((value, key) => (typeof value === 'object' && value ? Reflect.get(value, key) : undefined), facts);

const DAEMONS: Readonly<Record<string, string>> = { 'cluster.running': 'corosync', 'firewall.running': 'firewalld' };

/** A fact about whether a machine or a service runs, as an administrator would say it. */
function stateOf(field: string, holds: boolean, machines: readonly string[]): Translated | undefined {
  const [on, not] = [machines.join(', '), holds ? '' : 'not '];
  const [is, are] = [holds ? '중입니다' : '중이 아닙니다', verb(machines, 'is', 'are')];
  if (field === 'running' || field === 'booting')
    return { ko: `${on} 머신이 ${field === 'running' ? '실행' : '부팅'} ${is}.`, en: `${on} ${are} ${not}${field}.` };
  const [, service = entryOf(DAEMONS, field), property] = /^units\.(.+)\.(active|enabled)$/.exec(field) ?? [];
  if (service === undefined) return undefined;
  return property === 'enabled'
    ? {
        ko: `${on}에서 ${service} 서비스가 부팅할 때 ${holds ? '시작됩니다' : '시작되지 않습니다'}.`,
        en: `${service} is ${not}enabled at boot on ${on}.`,
      }
    : { ko: `${on}에서 ${service} 서비스가 실행 ${is}.`, en: `${service} is ${not}running on ${on}.` };
}

/** The machines' facts that the expression reads, except those that `told` matches. */
function facts(expression: string, world: World, told: readonly RegExp[]): Translated[] {
  const { chains } = compileFormula(expression);
  const isPrefix = (chain: readonly string[]) =>
    chains.some((other) => other.length > chain.length && chain.every((key, at) => other[at] === key));
  return chains.flatMap((chain) => {
    const [root, named, ...path] = chain;
    const field = path.join('.');
    if (root !== 'machines' || field === '' || isPrefix(chain) || told.some((topic) => topic.test(field))) return [];
    const values = Object.entries(worldFacts(world).machines)
      .filter(([name]) => name === named || (named === ANY && expression.includes(name)))
      .map(([name, machine]) => [name, JSON.stringify(fieldAt(machine, path)) ?? ''] as const)
      .filter(([, value]) => value !== '');
    return byValue(values).map(([value, machines]) => {
      const on = machines.join(', ');
      const state = /^(true|false)$/.test(value) && stateOf(field, value === 'true', machines);
      if (state) return state;
      return /^(""|\[\]|\{\})$/.test(value)
        ? { ko: `${on}의 ${field} 값이 비어 있습니다.`, en: `${field} is empty on ${on}.` }
        : { ko: `${on}의 ${field} 값은 ${shortened(value)}입니다.`, en: `${field} is ${shortened(value)} on ${on}.` };
    });
  });
}

const summary = (sentences: readonly Translated[]): Translated =>
  joined(...[...new Map(sentences.map((each) => [each.en, each])).values()].slice(0, SENTENCES_MAX));

/** The state of what a condition asks about, or else of the cluster. */
export function seenByCondition(expression: string, world: World): Translated {
  const places = placement(world);
  const asked = [
    ...files(expression, world),
    ...holders(expression, world),
    ...(PLACEMENT.test(expression) ? places : []),
    ...(MEMBERSHIP.test(expression) ? membership(world) : []),
    ...facts(expression, world, places.length > 0 ? [MEMBERSHIP, PLACEMENT] : [MEMBERSHIP]),
  ];
  return summary(asked.length > 0 ? asked : [...membership(world), ...places]);
}

/** The last long timer of a setting that the cluster waited for during a trial, which may be why it was late. */
export function seenWaiting(moments: readonly World[]): Translated[] {
  const waits = moments.flatMap((world) =>
    waitsIn(world).filter(({ setting, isExtra, due }) => setting && !isExtra && (due ?? 0) - world.now > QUIET_MS),
  );
  return waits.slice(-1).map(longWaitText);
}

/** Runs the probe again, to tell how it ends. */
export async function seenByProbe(probe: ProbeFile, world: World): Promise<Translated> {
  try {
    const machine = withMachines(probe.machine, world);
    const result = await runProbe(probe, world);
    if (!result) {
      return entryOf(world.machines, machine)
        ? { ko: `${machine} 머신이 실행되고 있지 않습니다.`, en: `${machine} is not running.` }
        : { ko: `${machine} 머신이 없습니다.`, en: `There is no machine ${machine}.` };
    }
    const places = MOVE.test(pcsForm(probe.run)) ? placement(result.world) : [];
    if (places.length > 0) {
      const { ko, en } = summary(places);
      return { ko: `테스트 명령을 실행한 뒤 ${ko}`, en: `After the test's commands, ${en}` };
    }
    const { status } = result;
    const output = shortened(firstOutputLine(result));
    return output === ''
      ? {
          ko: `${machine}에서 실행한 테스트 명령이 아무것도 출력하지 않았습니다(종료 상태 ${status}).`,
          en: `The test's command on ${machine} printed nothing (exit status ${status}).`,
        }
      : {
          ko: `${machine}에서 실행한 테스트 명령의 출력은 “${output}”입니다(종료 상태 ${status}).`,
          en: `The test's command on ${machine} printed “${output}” (exit status ${status}).`,
        };
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return error.mistake.message;
  }
}

/** How one of a trial's own commands failed. */
export function seenByFailedCommand(machine: string, { stderr, status }: CommandResult): Translated {
  const error = shortened(stderr.trim().split('\n').at(-1) ?? '');
  const ending = error === '' ? '.' : `: “${error}”`;
  return {
    ko: `그 전에 ${machine}에서 테스트 명령이 실패했습니다(종료 상태 ${status})${ending}`,
    en: `Before that, the test's command on ${machine} failed (exit status ${status})${ending}`,
  };
}
