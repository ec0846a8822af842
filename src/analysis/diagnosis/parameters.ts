import { loadAgentFacts } from '../../agents/metadata';
import { peekInode } from '../../machine/files';
import { inPrefix, isAddress } from '../../network/addresses';
import { agentName } from '../../pacemaker/display/agent-name';
import type { Translated } from '../../text/translated';
import { select } from '../facts/primitives';
import type { Cause } from './cause';
import { nearName, nearPath, withNearName } from './near-names';
import { installedTypes, lacksAgent } from './programs';
import { cannotStart, noSuchThing, type Start, update } from './start';

/** What is wrong with a resource by its agent's metadata: the agent is missing, or a parameter is misspelt or missing. */
export async function definitionCauses(start: Start): Promise<Cause[]> {
  const { world, primitive, machine } = start;
  const { type, parameters } = primitive;
  const metadata = (await loadAgentFacts()).of(world).agent(primitive.class, primitive.provider, type);
  if (lacksAgent(machine, primitive)) {
    const installed = installedTypes(machine, primitive) ?? [];
    const agent = agentName(primitive);
    const why = { ko: `${agent} 에이전트가 설치되어 있지 않습니다.`, en: `The agent ${agent} is not installed there.` };
    return [cannotStart('agent-missing', start, withNearName(why, metadata ? undefined : nearName(type, installed)))];
  }
  const at = (name: string) => ({ subject: `${primitive.id}:${name}` });
  const known = metadata?.parameters ?? [];
  const unset = known.map(({ name }) => name).filter((name) => !Object.hasOwn(parameters, name));
  const misspelt = Object.entries(parameters).flatMap(([name, value]) => {
    const near = known.some((each) => each.name === name) ? undefined : nearName(name, unset);
    if (near === undefined) return [];
    const why = { ko: `에이전트에 ${name} 파라미터가 없습니다.`, en: `Its agent has no parameter ${name}.` };
    const fix = update(machine, primitive, near, value, name);
    return { ...cannotStart('unknown-parameter', start, withNearName(why, near), fix), ...at(name) };
  });
  // The fencer supplies some required parameters, and others have two spellings.
  if (misspelt.length > 0 || primitive.class === 'stonith') return misspelt;
  return known.flatMap(({ name, required, deprecated, default: fallback }) => {
    if (!required || deprecated || fallback || !unset.includes(name)) return [];
    const why = { ko: `필수 파라미터 ${name} 값이 없습니다.`, en: `The required parameter ${name} is not set.` };
    return { ...at(name), ...cannotStart('missing-parameter', start, why) };
  });
}

/** Parameters that name a file which must exist before the start. */
const INPUT_FILE =
  /^(config|configfile|config_file|conffile|drbdconf|binary|binfile|httpd|pgctl|psql|pgdata|java_home|catalina_home)$/;

/** Parameters whose values name nothing on this machine. */
export function valueCauses(start: Start): Cause[] {
  const { cluster, primitive, machine } = start;
  if (/^IPaddr2?$/.test(primitive.type)) return addressCauses(start);
  const mountPoints = select(cluster.cib, 'Filesystem').map(({ parameters }) => `${parameters.directory}/`);
  return Object.entries(primitive.parameters).flatMap(([name, path]) => {
    // A file on shared storage is only there while that is mounted.
    const isShared = mountPoints.some((mountPoint) => `${path}/`.startsWith(mountPoint));
    const isMissing = INPUT_FILE.test(name) && path.startsWith('/') && !isShared && !peekInode(machine, path);
    if (!isMissing) return [];
    const isElsewhere = cluster.nodes.some((node) => peekInode(node.machine, path));
    return noSuchThing('bad-parameter', start, name, isElsewhere ? undefined : nearPath(machine, path));
  });
}

function addressCauses(start: Start): Cause[] {
  const { primitive, machine } = start;
  const { ip = '', nic, cidr_netmask: mask } = primitive.parameters;
  const { nics } = machine.network;
  const bad = (text: Translated) => [cannotStart('bad-parameter', start, text)];
  if (!isAddress(ip)) return bad({ ko: `ip=${ip} 값은 IP 주소가 아닙니다.`, en: `ip=${ip} is not an IP address.` });
  const fitting = nics.find(
    ({ up, addresses }) => up && addresses.some((own) => own.address !== ip && inPrefix(ip, own.address, own.prefix)),
  );
  if (nic && !nics.some(({ name }) => name === nic.replace(/:.*/, '')))
    return [noSuchThing('bad-parameter', start, 'nic', fitting?.name)];
  if (nic && mask) return [];
  const prefix = fitting?.addresses.find((own) => inPrefix(ip, own.address, own.prefix))?.prefix ?? 0;
  if (Number(mask) < prefix)
    return bad({
      ko: `cidr_netmask=${mask} 값이 ${fitting?.name}의 네트워크(/${prefix})보다 넓어서 이를 포함하는 경로가 없습니다.`,
      en: `cidr_netmask=${mask} is wider than the network of ${fitting?.name} (/${prefix}), so no route covers it.`,
    });
  // The node's own address is in one of its networks too.
  if (fitting || nics.some(({ up, addresses }) => up && addresses.some(({ address }) => address === ip))) return [];
  const own = nics.flatMap(({ up, addresses }) =>
    (up ? addresses : []).flatMap(({ address, prefix }) =>
      address.includes(':') || address.startsWith('127.') ? [] : `${address}/${prefix}`,
    ),
  );
  return bad({
    ko: `ip=${ip} 주소는 이 노드의 어느 네트워크(${own.join(', ')})에도 속하지 않습니다.`,
    en: `ip=${ip} is in none of the node's networks (${own.join(', ')}).`,
  });
}
