import type { Pcs } from '../context';
import { PcsError } from '../errors';
import { PcsUsageError } from '../router';
import { groupByKeywords, parseOptions, wordsOf } from '../text';
import { type Operation, parseOperations } from './operation';

type Groups = ReadonlyMap<string, string[][]>;

/** A resource to create, as the arguments and options describe it. */
export interface CreateRequest {
  readonly id: string;
  readonly agent: string;
  readonly options: Map<string, string>;
  readonly meta: Map<string, string>;
  readonly operations: Operation[];
  readonly place: Place;
}

export interface ClonePlace {
  readonly kind: 'clone';
  readonly id: string | undefined;
  readonly meta: Map<string, string>;
}

export interface GroupPlace {
  readonly kind: 'group';
  readonly id: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

export type Place = { kind: 'top' } | ClonePlace | GroupPlace | { kind: 'bundle'; id: string };

export const PLACE_KEYWORDS = ['clone', 'promotable', 'bundle'];

function checkPlaceOptions({ options }: Pcs): void {
  const [before, after, group] = ['--before', '--after', '--group'].map((name) => options.has(name));
  if (before && after) {
    throw new PcsError(
      `you cannot specify both --before and --after${group ? '' : ' and you have to specify --group'}`,
    );
  }
  if ((before || after) && !group) {
    throw new PcsError(`you cannot use --${before ? 'before' : 'after'} without --group`);
  }
}

/** Reads the arguments of a `create` command; `keywords` are those that begin a part. */
export function parseRequest(
  pcs: Pcs,
  args: readonly string[],
  keywords: readonly string[] = [...PLACE_KEYWORDS, 'op', 'meta'],
): CreateRequest {
  const [id, agent, ...rest] = args;
  if (id === undefined || agent === undefined) throw new PcsUsageError();
  const groups = groupByKeywords(rest, keywords);
  const places = PLACE_KEYWORDS.filter((keyword) => groups.has(keyword)).length;
  if (places + (pcs.options.has('--group') ? 1 : 0) > 1) {
    throw new PcsError('you can specify only one of clone, promotable, bundle or --group');
  }
  checkPlaceOptions(pcs);
  return { id, agent, ...parsePrimitive(groups), place: parsePlace(pcs, groups) };
}

/** The parts that describe the primitive itself. */
export function parsePrimitive(groups: Groups): Pick<CreateRequest, 'options' | 'meta' | 'operations'> {
  const typed = groups.has('op') ? parseOperations(wordsOf(groups, 'op')) : [];
  return {
    operations: typed.map(({ name, words }): Operation => new Map([['name', name], ...parseOptions(words)])),
    options: parseOptions(wordsOf(groups, '')),
    meta: parseOptions(wordsOf(groups, 'meta')),
  };
}

function parsePlace({ options }: Pcs, groups: Groups): Place {
  const id = options.value('--group');
  if (id !== undefined)
    return { kind: 'group', id, before: options.value('--before'), after: options.value('--after') };
  for (const keyword of ['clone', 'promotable']) {
    if (!groups.has(keyword)) continue;
    const { id, rest } = splitCloneId(wordsOf(groups, keyword));
    return clonePlace(keyword, id, rest);
  }
  return groups.has('bundle') ? bundlePlace(wordsOf(groups, 'bundle')) : { kind: 'top' };
}

/** The first word names the clone unless it is an assignment. */
export function splitCloneId(words: readonly string[]): { id: string | undefined; rest: readonly string[] } {
  const [first, ...rest] = words;
  return first === undefined || first.includes('=') ? { id: undefined, rest: words } : { id: first, rest };
}

export function clonePlace(keyword: string, id: string | undefined, words: readonly string[]): ClonePlace {
  const meta = parseOptions(words);
  if (keyword === 'promotable') {
    if (meta.has('promotable')) throw new PcsError('you cannot specify both promotable option and promotable keyword');
    meta.set('promotable', 'true');
  }
  return { kind: 'clone', id, meta };
}

export function bundlePlace([id, ...more]: readonly string[]): Place {
  if (id === undefined || more.length > 0) throw new PcsUsageError('you have to specify exactly one bundle');
  return { kind: 'bundle', id };
}
