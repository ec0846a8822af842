/** Which of a cluster's weaknesses may have a part in a failure, going by what both are about. */
import type { Cause } from '../diagnosis/cause';
import type { Service } from '../judge/services';
import { needsIntruder } from './traits';

/** The fields in which symptoms, faults and causes name a resource or a machine. */
const NAME_FIELDS = [
  'service',
  'resource',
  'resources',
  'user',
  'provider',
  'what',
  'subject',
  'machine',
  'machines',
  'target',
  'server',
] as const;

/** A symptom, a fault or a cause. */
type Clue = { readonly kind: string; readonly rule?: string } & {
  readonly [Field in (typeof NAME_FIELDS)[number]]?: string | readonly string[];
};

/** The resources and machines that clues are about. A service among `services` stands for its members too. */
export function namesIn(clues: readonly Clue[], services: readonly Service[] = []): Set<string> {
  const names = clues.flatMap((clue) => NAME_FIELDS.flatMap((field) => clue[field] ?? []));
  const members = services.filter(({ id }) => names.includes(id)).flatMap(({ primitives }) => primitives);
  return new Set([...names, ...members.flatMap(({ id, parents }) => [id, ...parents])]);
}

/**
 * The weaknesses that the clues point to, the likeliest first, and those that they don't.
 * No scenario has an intruder, so a weakness that needs one is in neither list.
 */
export function byRelevance(weaknesses: readonly Cause[], clues: readonly Clue[], services: readonly Service[]) {
  const names = namesIn(clues, services);
  const kinds = new Set(clues.map(({ kind, rule }) => rule ?? kind));

  function relevance({ kind, resources = [], machines = [] }: Cause): number {
    const isDiagnosed = kinds.has(kind);
    const sharesResource = resources.some((id) => names.has(id));
    const sharesMachine = machines.some((name) => names.has(name));
    const isClusterWide = resources.length + machines.length === 0;
    return [isDiagnosed, sharesResource, sharesMachine, isClusterWide].filter(Boolean).length;
  }

  const related = weaknesses.filter((each) => relevance(each) > 0 && !needsIntruder(each));
  return {
    related: related.sort((a, b) => relevance(b) - relevance(a)),
    unrelated: weaknesses.filter((each) => relevance(each) === 0 && !needsIntruder(each)),
  };
}
