/** What clients get from a cluster's resources, and where those run. */
import { clustersOf } from '../../analysis/facts/clusters';
import { selectedResources } from '../../analysis/facts/selected-resources';
import { preferenceOf } from '../../lab/expressions/constraints';
import { metaOf } from '../../lab/expressions/settings';
import { isIpv4 } from '../../network/addresses';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import { quoteIfNeeded } from '../../shell/bash/quote';
import type { World } from '../../world/world';
import { isMentioned, sentencesIn } from '../patterns';
import { type Context, celCall, celText, type Effect, type Effects, explained, heldBy, shownBy } from './effect';
import { pageEffect } from './page-effect';
import { type Named, nameOf, primitivesOf } from './selectors';

const WEB_SERVERS = /^(apache|nginx|httpd)/;

const serviceOf = ({ primitive }: Named) => primitive.parents[0] ?? primitive.id;

export function* serviceEffects(context: Context): Effects {
  const all = primitivesOf(context.world).map((primitive) => nameOf(primitive, context));
  const resources = all.filter(({ primitive }) => primitive.class !== 'stonith');
  for (const resource of all) yield* running(resource, resources, context);
  for (const resource of resources) {
    const isFirst = resources.find((other) => serviceOf(other) === serviceOf(resource)) === resource;
    if (isFirst) yield* placement(resource, context);
  }
  // One crash is enough to try, and the last member of a group takes no other with it.
  yield* resources.flatMap((resource) => [...recovery(resource, context)]).slice(-1);
}

function* running(resource: Named, resources: readonly Named[], context: Context): Effects {
  const { primitive, selector, label } = resource;
  const { machines = [], promoted = [] } = selectedResources(context.world, primitive.id)[0] ?? {};
  if (machines.length === 0) return;
  const { address, directory } = primitive;

  yield {
    name: 'resources',
    subject: label,
    // Students choose their own fence devices.
    rank: primitive.class === 'stonith' ? 'trace' : 'purpose',
    text: (all) => ({ ko: `클러스터가 다음 리소스를 실행합니다: ${all}`, en: `The cluster runs ${all}.` }),
    seen: { check: { running: selector } },
    opposite: {
      text: (all) => ({ ko: `다음 리소스가 실행되지 않습니다: ${all}`, en: `The cluster doesn't run ${all}.` }),
      seen: { holds: `${celCall('runs', selector)} == ''` },
    },
  };
  if (address && resources.some((other) => WEB_SERVERS.test(other.primitive.type))) yield* pageEffect(address, context);
  if (directory)
    for (const on of machines.length > 1 ? machines : [`runs(${selector})`]) {
      const type = primitive.parameters.fstype ?? '';
      yield shownBy('purpose', `mount ${directory}`, on, `findmnt -t ${type} ${quoteIfNeeded(directory)}`, () => ({
        ko: `클러스터가 ${directory} 디렉터리에 ${type} 파일 시스템을 마운트합니다.`,
        en: `The cluster mounts ${directory} (${type}).`,
      }));
    }
  else if (machines.length > 1) yield copies(resource, machines.length, context);
  if (promoted.length > 0)
    yield heldBy('purpose', 'promoted', label, `size(${celCall('resource', selector)}.promoted) > 0`, (all) => ({
      ko: `다음 리소스가 승격되어 있습니다: ${all}`,
      en: `The cluster has promoted ${all}.`,
    }));
}

/** A clone with fewer copies than nodes keeps its number after a failure only if the other nodes may run it. */
function copies(resource: Named, count: number, { world }: Context): Effect {
  const { selector, label } = resource;
  const nodes = clustersOf(world)[0]?.nodes.map(({ machine }) => machine.name) ?? [];
  const allowed = nodes.filter((node) => preferenceOf(world, node, serviceOf(resource)) > -INFINITY).sort();
  const runs = `size(${celCall('resource', selector)}.machines) == ${count}`;
  if (allowed.length <= count)
    return heldBy('purpose', `${count} copies`, label, runs, (all) => ({
      ko: `다음 리소스가 노드 ${count}대에서 실행됩니다: ${all}`,
      en: `The resource ${all} runs on ${count} nodes.`,
    }));
  const mayRun = `[${allowed.map(celText).join(', ')}].all(node, preference(node, ${celText(selector)}) > ${-INFINITY})`;
  return heldBy('purpose', `${count} of ${allowed.length} copies`, label, `${runs} && ${mayRun}`, (all) => ({
    ko: `다음 리소스가 ${allowed.join(', ')} 중 ${count}대에서 실행되고, 그중 어느 노드에서도 금지되어 있지 않습니다: ${all}`,
    en: `${count} nodes run ${all}, and none of ${allowed.join(', ')} is banned from it.`,
  }));
}

const LEAVE_AND_RETURN = 'pcs node standby --wait && pcs node unstandby --wait';

/** A command that succeeds on the node that runs a resource. */
function runsHere({ primitive, selector }: Named): string {
  if (primitive.address) return `ip -o address | grep -F ${quoteIfNeeded(` ${primitive.address}/`)}`;
  return `pcs status resources | grep -E "(${selector.split(' ')[0]}).*Started $(crm_node -n)"`;
}

function failback(resource: Named, home: string): Effect {
  const { label } = resource;
  const run = `${LEAVE_AND_RETURN} && ${runsHere(resource)}`;
  const effect = shownBy('purpose', `${serviceOf(resource)} place`, home, run, () => ({
    ko: `${label} 리소스가 ${home}에서 실행되고, 떠났다가도 스스로 돌아옵니다.`,
    en: `${label} runs on ${home}, and returns there by itself.`,
  }));
  const otherwise = {
    ko: `복사본에서 ${home} 노드를 standby로 바꾸었다가 복귀시켰을 때 ${label} 리소스가 그 노드에서 실행되지 않았습니다.`,
    en: `In a copy, ${label} didn't run on ${home} after that node went on standby and came back.`,
  };
  return { ...explained(effect, otherwise), subject: label };
}

/** Stickiness must outweigh the preference for a node, whatever the two scores are. */
function noFailback(resource: Named, world: World): Effect {
  const { selector, label } = resource;
  const scoreOf = (node: string) => preferenceOf(world, node, serviceOf(resource));
  const nodes = clustersOf(world)[0]?.nodes.map(({ machine }) => machine.name) ?? [];
  const [home = `runs(${selector})`] = nodes
    .filter((node) => scoreOf(node) > 0)
    .sort((one, other) => scoreOf(other) - scoreOf(one));
  const run = `pcs status resources | grep Started && ${LEAVE_AND_RETURN} && ! ${runsHere(resource)}`;
  const effect = shownBy('purpose', 'no failback', home, run, (all) => ({
    ko: `다음 리소스는 원래 노드가 복귀해도 되돌아가지 않습니다: ${all}`,
    en: `When a node returns, the cluster doesn't move ${all} back to it.`,
  }));
  const otherwise = {
    ko: `복사본에서 노드를 standby로 바꾸었다가 복귀시켰을 때 ${label} 리소스가 다른 노드에 머물지 않았습니다.`,
    en: `In a copy, ${label} didn't stay on another node when its own went on standby and came back.`,
  };
  return { ...explained(effect, otherwise), subject: label, mustLast: true };
}

/** Long enough for a ping resource's usual intervals and dampening. */
const NOTICE_S = 150;

/** Rules about connectivity can be written in many ways, so the node's packets are dropped instead. */
function* connectivity(resource: Named, world: World): Effects {
  const { selector, label } = resource;
  const hosts = primitivesOf(world).flatMap(
    ({ type, parameters }) => (type === 'ping' && parameters.host_list?.split(' ')) || [],
  );
  if (hosts.length === 0 || !hosts.every(isIpv4)) return;

  const run = [
    "nft add table ip cut && nft add chain ip cut out '{ type filter hook output priority 0; }'",
    ...hosts.map((host) => `nft add rule ip cut out ip daddr ${host} drop`),
    `sleep ${NOTICE_S}`,
    `! ${runsHere(resource)}`,
  ].join(' && ');
  const otherwise = {
    ko: `복사본에서 경로를 끊었을 때 ${label} 리소스가 이동하지 않았습니다.`,
    en: `${label} didn't move when its route was cut in a copy.`,
  };
  yield {
    name: 'connectivity',
    subject: label,
    rank: 'purpose',
    text: (all) => ({
      ko: `${all} 리소스는 ${hosts.join(', ')} 주소에 도달하지 못하는 노드를 떠납니다.`,
      en: `${all} leaves a node that can't reach ${hosts.join(', ')}.`,
    }),
    seen: { check: { probe: { machine: `runs(${selector})`, run, limit: 2 * NOTICE_S }, otherwise } },
  };
}

/** The task may use the same word for something else, such as an account. */
const isCalledGroup = (id: string, prose: string) =>
  sentencesIn(prose).some((each) => isMentioned(each, id) && /(?<!volume )\bgroup|(?<!볼륨 )그룹/i.test(each));

function* placement(resource: Named, { world, start, typed, prescribed, prose }: Context): Effects {
  const { primitive, selector, label } = resource;
  const [holder, second] = selectedResources(world, primitive.id)[0]?.machines ?? [];
  if (holder === undefined || second !== undefined) return;
  const service = serviceOf(resource);

  if (service !== primitive.id && prescribed.has(service) && isCalledGroup(service, prose))
    yield heldBy(
      'purpose',
      'groups',
      service,
      `${celText(service)} in ${celCall('resource', selector)}.parents`,
      (all) => ({
        ko: `다음 이름의 그룹이 있습니다: ${all}`,
        en: `The resources form the group ${all}.`,
      }),
    );
  const isSticky = typed.includes('resource-stickiness');
  if (isSticky) yield noFailback(resource, world);

  yield* connectivity(resource, world);

  const isPreferred = preferenceOf(world, holder, service) > preferenceOf(start, holder, service);
  if (isPreferred) yield failback(resource, holder);
  yield {
    name: `${service} place`,
    subject: label,
    // A sticky resource stays wherever a student's own test has left it.
    rank: isPreferred && !isSticky ? 'purpose' : 'trace',
    causedBy: /\b(pcs|crm\w*|cibadmin|attrd_updater|virsh|reboot)\b/,
    text: () => ({ ko: `${label} 리소스가 ${holder}에서 실행됩니다.`, en: `${label} runs on ${holder}.` }),
    seen: { check: { running: { resource: selector, on: holder } } },
  };
  yield {
    name: `${service} takeover`,
    subject: label,
    rank: 'behaviour',
    text: () => ({
      ko: `어느 노드든 ${label} 리소스를 넘겨받아 서비스할 수 있습니다.`,
      en: `Every node can take over ${label} and serve its clients.`,
    }),
    seen: { check: { takesOver: { resource: selector, on: 'all' } } },
  };
}

/** Only a crash shows whether the failures that a resource is allowed are really borne where it runs. */
function* recovery({ primitive: { id }, selector }: Named, { world, start }: Context): Effects {
  const threshold = metaOf(world, id, 'migration-threshold');
  if (selector.split(' ')[0] !== id || threshold === metaOf(start, id, 'migration-threshold')) return;
  if (!(Number(threshold) > 1)) return;
  const crash = `crm_resource -r ${id} --force-stop && sleep 40 && crm_resource -r ${id} --force-check`;
  const effect = shownBy('purpose', 'restarts', `runs(${id})`, crash, (all) => ({
    ko: `다음 리소스는 한 번 중단되면 같은 노드에서 다시 시작됩니다: ${all}`,
    en: `After one crash, the same node restarts ${all}.`,
  }));
  const otherwise = {
    ko: `복사본에서 ${id} 리소스를 한 번 중단했을 때 같은 노드에서 다시 시작되지 않았습니다.`,
    en: `In a copy, the same node didn't restart ${id} after one crash.`,
  };
  yield { ...explained(effect, otherwise), subject: id, mustLast: true };
}
