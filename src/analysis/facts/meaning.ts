/** Compares settings by what they mean to the cluster, whatever their spelling. */
import { entryOf } from '../../kernel/records';
import { normalizePath } from '../../machine/files';
import { isAddress, prefixOfNetmask } from '../../network/addresses';
import { resolveHost } from '../../network/resolve';
import { hostMapIn, hostNames } from '../../pacemaker/fencer/hosts';
import { parseScore } from '../../pacemaker/scheduler/model/score';
import { parseBoolean } from '../../pacemaker/scheduler/values/interval';
import type { World } from '../../world/world';
import { clustersOf, shortName } from './clusters';
import { secondsOf } from './durations';

/** The former names that fence agents still accept. */
const ALIASES: Readonly<Record<string, string>> = { ip: 'ipaddr', username: 'login', password: 'passwd', plug: 'port' };

/** Pacemaker ignores the case of these. */
const KEYWORD = /^(stop(ped)?|started|(un)?promoted|freeze|ignore|demote|suicide|fenc(e|ing)|quorum|nothing|block)$/i;

export function parameterIn(parameters: Readonly<Record<string, string>>, name: string): string | undefined {
  const names = Object.entries(ALIASES).find((pair) => pair.includes(name)) ?? [];
  return [name, ...names].map((each) => entryOf(parameters, each)).find((value) => value !== undefined);
}

/** The hosts that a fence device is for, whether a list, a map or its only plug names them. */
export const fencedHosts = (parameters: Readonly<Record<string, string>>): string => targetsOf(parameters).join();

export function targetsOf(parameters: Readonly<Record<string, string>>): string[] {
  const named = [...hostNames(parameters.pcmk_host_list ?? ''), ...hostMapIn(parameters.pcmk_host_map).keys()];
  const hosts = named.length > 0 ? named : hostNames(parameterIn(parameters, 'plug') ?? '');
  return [...new Set(hosts.map(shortName))].sort();
}

export function pathOf(text: string): string {
  const mapped = /^\/dev\/mapper\/((?:[^-]|--)+)-([^-].*)$/.exec(normalizePath(text));
  return mapped ? `/dev/${mapped[1]}/${mapped[2]}`.replaceAll('--', '-') : normalizePath(text);
}

function canonical(text: string): string | number {
  if (text.startsWith('/')) return pathOf(text);
  if (/^[+-]?infinity$|^[+-]\d+$/i.test(text)) return parseScore(text);
  if (KEYWORD.test(text)) return text.toLowerCase();
  const flag = parseBoolean(text);
  if (flag !== null) return Number(flag);
  const value = text.replace(/(?<=^|\/)255(\.\d+){3}$/, (mask) => String(prefixOfNetmask(mask) ?? mask));
  // An entry of a map, such as `node1:5s`.
  const [, key, mapped = ''] = /^([^:]+):([^:]+)$/.exec(value) ?? [];
  return key === undefined ? (secondsOf(value) ?? value) : `${key}:${canonical(mapped)}`;
}

/** A name is an address if it leads there from every running node, since any of them may have to use it. */
function isNameOf(world: World, name: string, address: string): boolean {
  if (!isAddress(address) || isAddress(name)) return false;
  return clustersOf(world).some(({ nodes }) => {
    const running = nodes.filter(({ machine }) => machine.power === 'running');
    return running.length > 0 && running.every(({ machine }) => resolveHost(world, machine.name, name)[0] === address);
  });
}

/** Whether two names lead every running node to one address. */
export function isSameHost(world: World, one: string, other: string): boolean {
  return clustersOf(world).some(({ machine }) => {
    const [address = ''] = resolveHost(world, machine.name, one);
    return isNameOf(world, one, address) && isNameOf(world, other, address);
  });
}

const itemsOf = (text: string) =>
  text
    .split(/[\s;]+/)
    .flatMap((word) => (word.includes(':') ? word : word.split(',')))
    .filter(Boolean);

/** Whether a list has every item of another. A single value is a list of one. */
export const includesAll = (world: World, list: string, wanted: string): boolean =>
  itemsOf(wanted).every((a) =>
    itemsOf(list).some((b) => canonical(a) === canonical(b) || isNameOf(world, a, b) || isNameOf(world, b, a)),
  );

export const isSame = (world: World, a: string, b: string): boolean =>
  a === b || (includesAll(world, a, b) && includesAll(world, b, a));
