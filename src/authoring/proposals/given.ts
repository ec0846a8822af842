import { clustersOf } from '../../analysis/facts/clusters';
import { selectorIn, valueIn } from '../../lab/grading/state';
import { amountOf } from '../../lab/grading/state/amount';
import { RELATION } from '../../lab/grading/state/resource';
import type { World } from '../../world/world';
import type { Context } from './effect';
import { givesOrder, standsOn } from './group-order';
import { nameOf, primitivesOf, serverOf } from './selectors';
import type { Change } from './state-changes';

const LASTING = /\b(re)?boot|persist|permanent|부팅|영구/i;
/** Any other value would let other clients in. */
const KEEPS_OUT = /^(parameter (clientspec|allowed_initiators)$|export )/;
/** Who holds an address and who answers there shows these, and any text about them has words such as "master". */
const SHOWN_BY_OUTCOME =
  /^setting (keepalived|haproxy) \S+\/(state|interface|virtual_ipaddress|track|script|bind|mode|default_backend)\b/;
/** A request to the web server or to sudo shows these, wherever and however they are written. */
const SHOWN_BY_REQUEST =
  /^file \/etc\/(sudoers(?!\S* line Defaults)|nginx\/\S+( link| line (listen|return|index|location|server|})(?!\w).*)?$)/;
/** The key spells out its location, which can be written in several ways. */
const LOCATION_ANSWER = /^setting nginx .*location (= )?\/\S* > return\b/;
/** A command that students are shown gives these as plainly as a sentence does. */
const PLAIN_VALUE = /^(volume \S+ size|user \S+ (uid|shell|home)|group \S+ gid)$/;
const AT_BOOT = /^((firewall|mount|sysctl|selinux boolean) \S+ permanent|service \S+ enabled)$/;
const COUNTS = [
  'one|first|single|once|한|첫',
  'two|second|twice|두',
  'three|third|세',
  'four|fourth|네',
  'five|fifth|다섯',
].map((words) => new RegExp(`(${words}) ?(fail|time|crash|번|실패)|fail\\w* (${words})`, 'i'));
/** Headings and the numbers of steps give no values. */
const LAYOUT = /^#.*|^\s*\d+[.)] /gm;

function mentions(prose: string, text: string): boolean {
  const literal = /^\d+[MG]?$/.test(text) ? text : RegExp.escape(text);
  const pattern = literal.replace(/^(\d+)([MG])$/, '$1 ?$2(?:i?B)?').replace(/^\d{4,}$/, '$&(?:ms)?');
  return new RegExp(`(?<![\\w-]|\\d\\.)${pattern}(?![\\w-]|\\.\\d)`, 'i').test(prose.replace(LAYOUT, ''));
}

/** Whether the task's sentences ask for a change: they have its value or, if it has none, its name. */
export function isGiven({ subject, key, value }: Change, context: Context): boolean {
  const { prose, world, asksFor } = context;
  const find = (selector?: string) => primitivesOf(world).find((each) => nameOf(each, context).selector === selector);
  const resource = find(selectorIn(subject));
  const [, relation, related] = RELATION.exec(key) ?? [];
  const other = find(related);
  if (relation === 'after' && resource && other && standsOn(resource, other)) return true;
  if (relation)
    return (
      relation === 'with' ||
      (relation === 'colocation with' && /^-?\d+$/.test(String(value)) && mentions(prose, String(value))) ||
      (relation === 'after' && givesOrder(prose))
    );
  if (key === 'agent' && (selectorIn(subject)?.split(' ')[0] === value || serverOf(String(value), prose))) return false;
  if (KEEPS_OUT.test(key) || (/^(session|mount|target) .* permanent$/.test(key) && LASTING.test(prose))) return true;
  // Without a cluster, no promise restarts the machines to see that a change lasts.
  if (AT_BOOT.test(key) && clustersOf(world).length === 0) return true;
  if (PLAIN_VALUE.test(key) && mentions(context.shown, String(value))) return true;
  if (SHOWN_BY_REQUEST.test(key) || LOCATION_ANSWER.test(key)) return false;
  // Students who name the initiators themselves may choose other names.
  if (/^target \S+ acl \S+$/.test(key) && !context.typed.includes('InitiatorName')) return true;
  if (resource?.class === 'stonith' && /^parameter (ip|username|password)$/.test(key)) return false;
  if (key === 'meta migration-threshold' && COUNTS[Number(value) - 1]?.test(prose)) return true;

  const name =
    /^file \S+ line (.*)/.exec(key)?.[1] ??
    key
      .replace(/ permanent$/, '')
      .split(key.startsWith('setting ') ? /[ ./]/ : ' ')
      .at(-1) ??
    '';
  // A text that names a machine doesn't yet ask for that name as a file's content.
  if (/^file \S+ line /.test(key) && name === subject) return false;
  if (SHOWN_BY_OUTCOME.test(key)) return mentions(prose, `${name} ${value}`);
  if (typeof value === 'string' && asksFor(name, value)) return true;
  // Students choose their own fence devices, and an address finds its card and mask by itself.
  if (resource?.class === 'stonith' || /^(parameter (nic|cidr_netmask)|disk |session |firewall [a-z])/.test(key))
    return false;
  // A text that lists the machines doesn't yet ask for each of their names in /etc/hosts.
  if (key.startsWith('hosts ')) return false;
  if (key.startsWith('setting ') && /^\d{4,}$/.test(String(value)) && asksFor('timeout', `${value}ms`)) return true;
  if (key.startsWith('setting keepalived ') && /^\d\d$/.test(String(value))) return mentions(prose, String(value));
  if (key.startsWith('setting ') && String(value).length < 3) return mentions(prose, name);
  const isFlag = typeof value === 'boolean' || /^(true|false|yes|no|on|off|r[ow])$/.test(value);
  return mentions(prose, isFlag ? name : value);
}

const ANY_AMOUNT =
  /^(colocation with .*|(meta|default) resource-stickiness|parameter pcmk_delay_\w+|property priority-fencing-delay)$/;

/** A score or a delay that no sentence gives only has to differ from the one in `without` in the same direction. */
export function loosened(change: Change, without: World): Change {
  const { subject, key, value } = change;
  const amount = amountOf(value);
  const bound = amountOf(valueIn(without, subject, key)) ?? 0;
  if (!ANY_AMOUNT.test(key) || amount === undefined) return change;
  if (amount > bound && bound >= 0) return { ...change, value: `> ${bound}` };
  return amount < 0 && bound === 0 && change.other ? { ...change, value: '< 0' } : change;
}

/** Whether the task says which node is to win a fence race, though not by how much. */
export const isHeadStart = ({ key, value }: Change, prose: string): boolean =>
  key === 'parameter pcmk_delay_base' &&
  amountOf(value) !== undefined &&
  /\b(wins?|surviv\w+|head start)\b|살아남|이기|우선/i.test(prose);
