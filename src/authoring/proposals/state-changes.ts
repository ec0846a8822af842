/** The effects between two worlds, as entries of the check `state`, without what tools do on their own. */

import { isSame } from '../../analysis/facts/meaning';
import { effectsBetween, entriesOf } from '../../lab/effects';
import { type Entry, isHeld, selectorIn, stateOf, unreadable, valueIn } from '../../lab/grading/state';
import { RELATION } from '../../lab/grading/state/resource';
import type { World } from '../../world/world';
import { isAuthors } from './authorship';
import type { Context } from './effect';
import { isAccidental } from './group-order';
import { isRestated } from './parsed-files';
import { nameOf, primitivesOf } from './selectors';

export interface Change extends Entry {
  /** The subject in a goal's text. */
  readonly label: string;
  /** The resource that a relation leads to, in a goal's text. */
  readonly other?: string;
  /** Another order of a group's members would do as well. */
  readonly isAccidental?: boolean;
  /** The value is one of the two bounds of this range. */
  readonly range?: { readonly from: string; readonly to: string };
}

type Place = Omit<Change, 'value'>;

/** More new lines than this are checked as a whole. */
const LINES_MAX = 10;
/** Every new thing has these, so they count only if the solution gives them. */
const DETAIL = /^op |^meta globally-unique$|^(file|user|group) \S+ (mode|owner|group|uid|gid|shell|home)$/;
/** Its default changes when fencing is switched on or off. */
const FOLLOWS_FENCING = 'op stop on-fail';
const SHOWN_BY_BEHAVIOUR = /^(meta promotable|parameter fstype)$/;
const PLACEMENT = /^(prefers|avoids|banned|score|rule) /;

/** Whether a relation follows from others, or is stated for the other resource. */
function isImplied(world: World, id: string, key: string, prose: string): boolean {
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

  const isFirm = (later: string, earlier: string) => {
    const [one, another] = [later, earlier].map((wanted) => primitivesOf(world).find((each) => each.id === wanted));
    return !(one && another && isAccidental('after', one, another, prose));
  };
  // An order that matters doesn't follow from two that are free.
  const links = ids.filter((between) => !isFirm(id, other) || (isFirm(id, between) && isFirm(between, other)));
  if (relation === 'after' || relation === 'follows')
    return links.some(
      (between) => has(id, `${relation} ${between}`) && has(between, key) && !has(other, `${relation} ${between}`),
    );

  // A clone is on several nodes, so a location is stated for what runs beside it.
  const isSingle = (each: string) => valueIn(world, `resource ${each}`, 'cloned') === false;
  const placed = ids.find((each) => (each === id || has(id, `with ${each}`)) && isSingle(each)) ?? first;
  return PLACEMENT.test(key) && placed !== id;
}

/** An entry about a resource, named as a goal names it. None if its name or another entry says as much. */
function resourcePlace({ subject, key, value }: Entry, from: World, context: Context): Place[] {
  const world = value === false ? from : context.world;
  const named = (id?: string) =>
    [context.world, from].flatMap((each) =>
      primitivesOf(each).flatMap((primitive) =>
        primitive.id === id ? nameOf(primitive, { ...context, world: each }) : [],
      ),
    )[0];
  const own = named(selectorIn(subject));
  if (!own || SHOWN_BY_BEHAVIOUR.test(key) || isImplied(world, own.primitive.id, key, context.prose)) return [];

  const { selector, label } = own;
  const parameter = /^parameter( .+)/.exec(key)?.[1]?.replace(/pcmk_host_(list|map)/, 'fences~');
  if (parameter && selector.includes(parameter)) return [];

  const [, relation = '', id] = RELATION.exec(key) ?? [];
  const other = named(id);
  return [
    {
      subject: `resource ${selector}`,
      label,
      key: other ? `${relation} ${other.selector}` : key,
      other: other?.label,
      isAccidental: other && isAccidental(relation, own.primitive, other.primitive, context.prose),
    },
  ];
}

function placesOf(from: World, context: Context): Place[] {
  const entries = effectsBetween(from, context.world).flatMap(entriesOf);
  return entries.flatMap((entry) => {
    const { subject, key } = entry;
    if (selectorIn(subject)) return resourcePlace(entry, from, context);
    if (subject === 'cluster') return { subject, label: '', key };

    // A shared volume is asked for on the first machine that finds it.
    const isRepeated = key.startsWith('volume ') && entries.find((each) => each.key === key) !== entry;
    // A node learns what another has written on a shared disk only when it uses the disk.
    const isOldNews =
      /^disk \S+ format$/.test(key) &&
      primitivesOf(from).some(({ directory }) => directory) &&
      Object.keys(from.machines).some((name) => valueIn(from, name, key) === entry.value);
    return !isRepeated && !isOldNews && isAuthors(entry, context) ? { subject, label: subject, key } : [];
  });
}

function isTyped({ key, value }: Change, { typed, world }: Context): boolean {
  if (key.startsWith('op ')) {
    const [, operation, ...rest] = key.split(' ').map(RegExp.escape);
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
  const places = placesOf(from, context);
  const changes = [...new Map(places.map((place) => [`${place.subject}\n${place.key}`, place])).values()]
    .map((place) => ({ ...place, value: valueIn(world, place.subject, place.key) }))
    // A device may be entered in /etc/fstab by any of its names.
    .map((change) => (/^mount \S+ permanent$/.test(change.key) ? { ...change, value: change.value !== false } : change))
    .filter((change) => !unreadable(world, change) && !isHeld(from, change));

  const isGone = ({ subject, key }: Change) =>
    changes.some(
      (each) =>
        each.value === false &&
        each.subject === subject &&
        each.key !== key &&
        (each.key === 'agent' || (key.startsWith(`${each.key} `) && /^(file|user|group|mount|target) /.test(key))),
    );
  const isNewDetail = ({ subject, key }: Change) => DETAIL.test(key) && valueIn(from, subject, key) === false;
  const isIncidental = (change: Change) =>
    (isNewDetail(change) || change.key === FOLLOWS_FENCING) && !isTyped(change, context);
  return changes.filter(
    (change) =>
      !isGone(change) &&
      !isRestated(change, changes) &&
      !isIncidental(change) &&
      isTelling(change, changes) &&
      !isRepeated(change, context, changes),
  );
}
