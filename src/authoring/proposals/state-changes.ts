/** The difference between two worlds, as entries of the check `state`, without what tools do on their own. */
import { isSame } from '../../analysis/facts/meaning';
import { entryOf } from '../../kernel/records';
import { type Entry, isHeld, stateOf, unreadable, valueIn } from '../../lab/grading/state';
import { MACHINE_TOPICS } from '../../lab/grading/state/machine';
import { RELATION } from '../../lab/grading/state/resource';
import { SERVICE_PORTS } from '../../lab/prover/mutants/equivalents';
import type { World } from '../../world/world';
import type { Context } from './effect';
import { nameOf, primitivesOf } from './selectors';

export interface Change extends Entry {
  /** The subject in a goal's text. */
  readonly label: string;
  /** The resource that a relation leads to, in a goal's text. */
  readonly other?: string;
}

type Place = Omit<Change, 'value'>;

/** More new lines than this are checked as a whole. */
const LINES_MAX = 10;
/** Every new thing has these, so they count only if the solution gives them. */
const DETAIL = /^op |^meta globally-unique$|^(file|user|group) \S+ (mode|owner|group|uid|gid|shell|home)$/;
const SHOWN_BY_BEHAVIOUR = /^(meta promotable|parameter fstype)$/;
const PLACEMENT = /^(prefers|avoids|banned|score|rule) /;

const wordsOf = (text: string) => [...new Set(text.split(/[\s<>;,=|&()'"]+/))].filter(Boolean);

/** Whether a relation follows from others, or is stated for the other resource. */
function isImplied(world: World, id: string, key: string): boolean {
  const has = (owner: string, wanted: string) => stateOf(world, `resource ${owner}`).has(wanted);
  const ids = primitivesOf(world).map((each) => each.id);
  const first = ids.find((each) => each === id || has(id, `with ${each}`));
  const [, relation, other = ''] = RELATION.exec(key) ?? [];
  if (relation === 'with') return other !== first;
  const leads = (leader: string, follower: string) =>
    has(follower, `follows ${leader}`) && !has(leader, `follows ${follower}`);
  if (relation === 'apart from')
    return (
      ids.indexOf(other) > ids.indexOf(id) ||
      ids.some((each) => (leads(each, other) && has(id, `apart from ${each}`)) || (leads(each, id) && has(each, key)))
    );
  if (relation === 'after' || relation === 'follows')
    return ids.some(
      (between) => has(id, `${relation} ${between}`) && has(between, key) && !has(other, `${relation} ${between}`),
    );
  return PLACEMENT.test(key) && first !== id;
}

function* resourcePlaces(context: Context): Iterable<Place> {
  const { world } = context;
  const named = primitivesOf(world).map((primitive) => nameOf(primitive, context));
  for (const { primitive, selector, label } of named)
    for (const key of stateOf(world, `resource ${primitive.id}`).keys()) {
      const [, relation, id] = RELATION.exec(key) ?? [];
      const other = named.find((each) => each.primitive.id === id);
      const isInSelector =
        key.startsWith('parameter ') &&
        selector.includes(key.slice('parameter'.length).replace(/pcmk_host_(list|map)/, 'fences~'));
      if (isInSelector || SHOWN_BY_BEHAVIOUR.test(key) || isImplied(world, primitive.id, key)) continue;
      const subject = `resource ${selector}`;
      yield { subject, label, key: other ? `${relation} ${other.selector}` : key, other: other?.label };
    }
}

/** The things of a topic that the solution names. */
function namesFor(topic: string, { typed }: Context): string[] {
  const operands = (command: RegExp) => wordsOf(typed.match(command)?.join(' ') ?? '');
  if (topic === 'package') return operands(/\b(dnf|yum|rpm) [^;&\n]*/g);
  if (topic === 'user') return operands(/\b(user(add|mod|del)|g?passwd) [^;&\n]*/g);
  if (topic === 'group') return operands(/\bgroup(add|mod|del) [^;&\n]*/g);
  if (topic === 'service')
    return [
      ...operands(/\bsystemctl [^;&\n]*/g).filter((word) => /^\w[\w@.-]*$/.test(word)),
      ...(/pcs cluster (enable|disable|stop|setup[^;&]*--enable)/.test(typed) ? ['corosync', 'pacemaker'] : []),
    ];
  if (topic !== 'file') return [''];
  const paths = wordsOf(typed).map((word) => word.replace(/^(?:[.~]\/)?(?=[\w.])/, '/root/').replace(/(.)\/$/, '$1'));
  return paths.filter((path) => /^\/(?!(dev|proc|sys|run)\b)[\w./@-]+$/.test(path));
}

/** The cluster moves its mounts and servers, and packages open ports. */
function isAuthors(key: string, { world, typed }: Context): boolean {
  const [topic = '', name = ''] = key.split(' ');
  const isManaged = primitivesOf(world).some(({ type, parameters }) => type === name || parameters.directory === name);
  if (topic === 'service') return !(isManaged && key.endsWith('running'));
  if (topic === 'file') return !isManaged && !(name.startsWith('/var/log/') && / (line|digest) /.test(key));
  const service = [...SERVICE_PORTS].find(([, port]) => port === name)?.[0] ?? name;
  const isTypedWord = (word: string) => wordsOf(typed).includes(word);
  // A rich rule names a port and its protocol apart.
  if (topic === 'firewall') return [name, service].some(isTypedWord) || name.split('/').every(isTypedWord);
  if (topic === 'mount' || topic === 'export') return !isManaged && name !== '/' && typed.includes(name);
  return topic !== 'target' || typed.includes(name);
}

function* machinePlaces(context: Context, machines: readonly string[]): Iterable<Place> {
  const seenVolumes = new Set<string>();
  for (const topic of Object.keys(MACHINE_TOPICS))
    for (const name of namesFor(topic, context))
      for (const subject of machines)
        for (const key of stateOf(context.world, subject, topic, name).keys()) {
          // A shared volume is asked for on the first machine that finds it.
          if (seenVolumes.has(key) || !isAuthors(key, context)) continue;
          if (topic === 'volume') seenVolumes.add(key);
          yield { subject, label: subject, key };
        }
}

function placesIn(context: Context, machines: readonly string[]): Place[] {
  const ofCluster = [...stateOf(context.world, 'cluster').keys()].map((key) => ({
    subject: 'cluster',
    label: '',
    key,
  }));
  return [...ofCluster, ...resourcePlaces(context), ...machinePlaces(context, machines)];
}

function isTyped({ key, value }: Change, { typed, world }: Context): boolean {
  if (key.startsWith('op ')) {
    const [, operation, ...rest] = key.split(' ');
    const given = typed.matchAll(new RegExp(`\\b${operation}(?: +[\\w-]+=\\S+)*? +${rest.at(-1)}=([^\\s;]+)`, 'g'));
    return [...given].some(([, text = '']) => isSame(world, text, String(value)));
  }
  if (key.endsWith(' mode') && typed.includes('chmod ')) return true;
  return typed.split(/[\s:=;'"]+/).some((word) => word.replace(/^0/, '') === value && value !== 'root');
}

/** Of a file, its few new lines count, or else its digest, or else the lines that it lost. */
function isTelling(change: Change, all: readonly Change[]): boolean {
  const [, file, aspect] = /^(file \S+) (line|digest) /.exec(change.key) ?? [];
  if (!file) return true;
  const lines = all.filter(({ subject, key }) => subject === change.subject && key.startsWith(`${file} line `));
  const added = lines.filter(({ value }) => value);
  // A copy of the CIB is a step on the way.
  if (added.some(({ key }) => key.includes(' line <cib '))) return false;
  const telling = added.length > 0 ? added : lines;
  return telling.length > LINES_MAX ? aspect === 'digest' && change.value === true : telling.includes(change);
}

/** A default and the values that resources inherit from it say the same. The task decides which of them counts. */
function isRepeated({ subject, key, value }: Change, { world, prose }: Context, all: readonly Change[]): boolean {
  const services = primitivesOf(world).filter((primitive) => primitive.class !== 'stonith');
  const isAboutDefaults = /default|기본/i.test(prose) || services.length === 0;
  if (subject === 'cluster') return /^default \S+$/.test(key) && !isAboutDefaults;
  const defaultKey = key.replace(/^meta /, 'default ');
  if (!key.startsWith('meta ') || valueIn(world, 'cluster', defaultKey) !== value) return false;
  const isNew = all.some((each) => each.key === defaultKey);
  const isDevice = primitivesOf(world).some((each) => each.class === 'stonith' && subject === `resource ${each.id}`);
  return !isNew || isAboutDefaults || isDevice;
}

/** What `context.world` holds and `from` doesn't. */
export function changesFrom(from: World, context: Context): Change[] {
  const { world } = context;
  const machines = Object.keys(world.machines).filter((name) =>
    [from, world].every(({ machines: all }) => entryOf(all, name)?.power === 'running'),
  );
  const places = [...placesIn(context, machines), ...placesIn({ ...context, world: from }, machines)];
  const changes = [...new Map(places.map((place) => [`${place.subject}\n${place.key}`, place])).values()]
    .map((place) => ({ ...place, value: valueIn(world, place.subject, place.key) }))
    .filter((change) => !unreadable(world, change) && !isHeld(from, change));

  const isGone = ({ subject, key }: Change) =>
    changes.some(
      (each) =>
        each.value === false &&
        each.subject === subject &&
        each.key !== key &&
        (each.key === 'agent' || (key.startsWith(`${each.key} `) && /^(file|user|group|mount|target) /.test(key))),
    );
  const isIncidental = (change: Change) =>
    DETAIL.test(change.key) && valueIn(from, change.subject, change.key) === false && !isTyped(change, context);
  return changes.filter(
    (change) =>
      !isGone(change) && !isIncidental(change) && isTelling(change, changes) && !isRepeated(change, context, changes),
  );
}
