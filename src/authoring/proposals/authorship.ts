/** Tells what a solution sets on a machine from what its tools and packages bring along. */

import { memoize } from '../../kernel/memoize';
import type { Entry } from '../../lab/grading/state';
import { SERVICE_PORTS } from '../../lab/prover/mutants/equivalents';
import { pcsForm } from '../../simulation/scripts/pcs-form';
import type { World } from '../../world/world';
import { captures, isMentioned } from '../patterns';
import type { Context } from './effect';
import { primitivesOf } from './selectors';

const wordsOf = memoize((text: string) => new Set(text.split(/[\s<>;,=|&(){}'"]+|\\[nt]/)), 16);

const pathsIn = memoize(
  (typed: string) =>
    new Set([...wordsOf(typed)].map((word) => word.replace(/^(?:[.~]\/)?(?=[\w.])/, '/root/').replace(/(.)\/$/, '$1'))),
  2,
);

/** The commands that must name a thing of a topic. */
const NAMED_BY = new Map([
  ['package', /\b(dnf|yum|rpm|apt|apt-get) [^;&\n]*/g],
  ['user', /\b(user(add|mod|del)|g?passwd) [^;&\n]*/g],
  ['group', /\bgroup(add|mod|del) [^;&\n]*/g],
  ['service', /\b(systemctl|service|update-rc\.d) [^;&\n]*/g],
]);

/** Students choose these themselves, or a behaviour shows them. */
const UNASKED =
  /^(backstore|token|login|drbd|syntax|ignored|quorum)\b|^(session \S+ \S+|disk \S+|volume \S+ (active|owner|unused)|service \S+ failed|target \S+ .+ permanent|file \S+ size)$|^setting corosync (nodelist|totem\.cluster_name|quorum\.device\.model)|^node (online|failures|transient)/;

/** Such a file moves between the nodes. */
const isOnSharedDisk = (path: string, world: World) =>
  primitivesOf(world).some(({ directory }) => directory !== undefined && path.startsWith(`${directory}/`));

/** There a value touches the delimiters, and may have its slashes escaped. */
const isInSedScript = (word: string, typed: string) =>
  captures(typed, /\bsed .*/g).some((command) => isMentioned(command.replaceAll('\\/', '/'), word));

export function isAuthors({ key, value }: Entry, { world, typed }: Context): boolean {
  if (UNASKED.test(key)) return false;

  const plainKey = key.replace(/ permanent$/, '');
  const [topic = '', name = ''] = key.split(' ');
  const isTyped = (word: string) => wordsOf(typed).has(word);
  const isManaged = primitivesOf(world).some(({ type, parameters }) => type === name || parameters.directory === name);
  const command = NAMED_BY.get(topic);
  const operands = wordsOf((command && typed.match(command)?.join(' ')) ?? '');

  switch (topic) {
    case 'service':
      if (
        /^(corosync|pacemaker)$/.test(name) &&
        /pcs cluster (enable|disable|stop|[^;&\n]*--enable)/.test(pcsForm(typed))
      )
        return true;
      return (operands.has(name) || operands.has(`${name}.service`)) && !(isManaged && key.endsWith('running'));
    case 'package':
    case 'user':
    case 'group':
      return operands.has(name);
    case 'file':
      return (
        pathsIn(typed).has(name) &&
        !isManaged &&
        !isOnSharedDisk(name, world) &&
        (!key.endsWith(' label') || /restorecon|chcon/.test(typed))
      );
    case 'firewall': {
      const service = [...SERVICE_PORTS].find(([, port]) => port === name)?.[0] ?? name;
      // A rich rule names a port and its protocol apart.
      return [name, service].some(isTyped) || name.split('/').every(isTyped);
    }
    case 'setting': {
      const setting = plainKey.split(/[ ./]/).at(-1) ?? '';
      const isNamed = typed.toLowerCase().includes(setting.toLowerCase()) || /^ring[1-7]_addr$/.test(setting);
      return (
        isNamed &&
        value !== false &&
        String(value)
          .split(/[\s,]+/)
          .some((word) => isTyped(word) || isInSedScript(word, typed))
      );
    }
    case 'mount':
    case 'export':
      return !isManaged && name !== '/' && typed.includes(name);
    case 'initiator':
      return typed.includes('InitiatorName');
    case 'zone':
      return /--(set-default-zone|set-target|(change|add)-interface|add-masquerade)/.test(typed);
    default:
      return /^(hostname|node|volume|session|selinux|filter)$/.test(topic) || typed.includes(name);
  }
}
