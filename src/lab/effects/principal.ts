/** Chooses the effects that an administrator would mention. */
import { isUnder } from '../../storage/mounts';
import { type Effect, nameIn, topicOf } from './fact';
import { pathIn } from './files';

/** The effects on one subject. */
interface Context {
  get(key: string): Effect | undefined;
  about(topic: string): readonly Effect[];
}

const isNew = (effect?: Effect) => !!effect && effect.was.now === false && effect.now !== false;
const isGone = (effect?: Effect) => !!effect && effect.was.now !== false && effect.now === false;
const comesOrGoes = (effect?: Effect) => isNew(effect) || isGone(effect);

/** Every new thing of its kind has these. */
const ROUTINE = /^(user \S+ (uid|home|shell)|group \S+ gid|link \S+ mtu|target \S+ portal 0\.0\.0\.0:3260)$/;
const WARNING = /^(syntax|ignored) |^(service \S+ failed|mount \S+ missing|profile .* copies)$/;

function isImpliedFile(effect: Effect, { get, about }: Context): boolean {
  const path = pathIn(effect.key);
  const own = get(`file ${path}`);
  if (path.startsWith('/var/log/') && about('service').length > 0) return true;
  if (about('mount').some((mount) => comesOrGoes(mount) && isUnder(path, nameIn(mount.key)))) return true;
  if (about('user').some(({ key, now, was }) => key.endsWith(' home') && isUnder(path, String(now || was.now))))
    return true;
  if (own && about('package').length > 0) return true;
  if (own && own !== effect) return !effect.unreadBy;

  const folder = get(`file ${path.replace(/\/[^/]*$/, '')}`);
  return !!folder && (!folder.isDetail || !!effect.isDetail);
}

function isImpliedService(effect: Effect, { get, about }: Context): boolean {
  const [, name, aspect] = effect.key.split(' ');
  const running = get(`service ${name} running`);
  if (aspect === 'starting') return !effect.now;
  if (aspect === 'failed') return !effect.now && !!running;
  if (aspect === 'enabled') return running?.boot === effect.now || about('package').length > 0;

  return aspect === 'running' && effect.now === effect.was.now && about('package').length > 0;
}

/** Whether another effect on the same subject says enough. */
function isImplied(effect: Effect, context: Context): boolean {
  const { get, about } = context;
  const { key } = effect;
  const topic = topicOf(key);
  const thing = `${topic} ${nameIn(key)}`;
  const isPackaged = about('package').length > 0;

  if (topic !== 'power' && get('power boots') && (effect.boot === undefined || effect.boot === effect.was.boot))
    return true;
  if (topic === 'file') return isImpliedFile(effect, context);
  if (key !== 'agent' && isGone(get('agent'))) return true;
  if (topic !== 'firewall' && key !== thing && isGone(get(thing))) return true;
  if (ROUTINE.test(key) && isNew(get(thing))) return true;

  switch (topic) {
    case 'service':
      return isImpliedService(effect, context);
    case 'power':
      return key !== 'power' && !!get('power');
    case 'firewall':
    case 'zone':
      return (
        !!get('package firewalld') ||
        (comesOrGoes(get('service firewalld running')) && effect.boot === effect.was.boot) ||
        (key !== 'zone default' && !!get('zone default'))
      );
    case 'setting':
      if (thing === 'setting corosync' && comesOrGoes(get(`${thing} totem.cluster_name`)))
        return !/ (nodelist|totem\.(cluster_name|token)|quorum\.(?!provider).*)$/.test(key);
      return !!get(`syntax ${nameIn(key)}`) || (isPackaged && comesOrGoes(effect));
    case 'user':
    case 'group':
      return (isPackaged && comesOrGoes(get(thing))) || (topic === 'group' && comesOrGoes(get(`user ${nameIn(key)}`)));
    case 'initiator':
      return isPackaged;
    case 'saveconfig':
      return effect.now !== 'unused';
    case 'volume':
      return (
        (key !== `${thing} size` && isGone(get(`${thing} size`))) ||
        (key !== `${thing} disks` && isGone(get(`${thing} disks`)))
      );
    case 'drbd':
      return key !== `${thing} role` && isGone(effect);
    case 'op':
      return isNew(get('agent')) && !/^op monitor .*interval$/.test(key);
    case 'meta':
      return key === 'meta globally-unique' && !!get('cloned');
    default:
      return false;
  }
}

function contextOf(effects: readonly Effect[]): Context {
  const byKey = new Map(effects.map((effect) => [effect.key, effect]));
  const byTopic = Map.groupBy(effects, ({ key }) => topicOf(key));

  return { get: (key) => byKey.get(key), about: (topic) => byTopic.get(topic) ?? [] };
}

/** Something that was written but won't work as meant. */
export const isWarning = ({ key, now, unreadBy }: Effect): boolean =>
  unreadBy !== undefined || (now !== false && WARNING.test(key));

function rankOf(effect: Effect): number {
  if (isWarning(effect)) return 0;
  if (/^(agent|power.*|setting corosync nodelist)$/.test(effect.key)) return 1;
  if (topicOf(effect.key) === 'members') return 2;
  return topicOf(effect.key) === 'file' ? 4 : 3;
}

/** Leaves out what a package or a new thing brings along, and puts the most telling effects first. */
export function principal(effects: readonly Effect[]): Effect[] {
  const defaults = new Set(
    effects.flatMap(({ key }) => (topicOf(key) === 'default' ? key.slice('default '.length) : [])),
  );
  // What a failed stop leads to depends on whether fencing is enabled.
  const hasFencingChanged = effects.some(({ key }) => key === 'property stonith-enabled');
  const isInherited = ({ key }: Effect) =>
    (hasFencingChanged && key === 'op stop on-fail') ||
    (/^(meta|op) /.test(key) && defaults.has(key.replace(/^meta |(?<=^op ).* /, '')));

  const told = [...Map.groupBy(effects, ({ subject }) => subject).values()].flatMap((alike) => {
    const context = contextOf(alike);
    return alike.filter((effect) => !isInherited(effect) && !isImplied(effect, context));
  });
  const main = told.filter(({ isDetail }) => !isDetail);
  // What daemons did meanwhile may still be their answer to an earlier line.
  const direct = main.filter(({ key, isAutomatic }) => !isAutomatic || key === 'power boots');
  const chosen = [direct, main].find(({ length }) => length > 0) ?? told;

  return chosen.sort((a, b) => rankOf(a) - rankOf(b));
}
