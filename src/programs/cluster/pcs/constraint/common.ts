import { findSection } from '../../../../pacemaker/cib/sections';
import type { Element } from '../../../../world/xml';
import { IdMaker } from '../cib/ids';
import { newElement } from '../cib/nvset';
import type { Pcs } from '../context';
import { LibraryError, NoCibError, PcsError } from '../errors';
import { overridable } from '../reports';
import { capitalize, findResource, idOf, isClone, parentResource } from '../resource/find';
import { PcsUsageError } from '../router';
import { parseOptions } from '../text';

/** The constraints section, made where it is missing. */
export function constraintsOf(cib: Element): Element {
  const found = findSection(cib, 'constraints');
  if (found) return found;
  const made = newElement('constraints');
  findSection(cib, 'configuration')?.children.push(made);
  return made;
}

/** The clone or bundle that stands for a resource in constraints; undefined where the resource stands for itself. */
export function representative(cib: Element, resource: Element): Element | undefined {
  for (let at = parentResource(cib, resource); at; at = parentResource(cib, at)) {
    if (isClone(at) || at.name === 'bundle') return at;
  }
  return undefined;
}

function wrongId(id: string, stand: Element): string {
  const kind = stand.name === 'bundle' ? 'bundle' : 'clone';
  return `${id} is a ${kind} resource, you should use the ${kind} id: ${idOf(stand)} when adding constraints`;
}

/** Checks a resource that an old-style constraint command names. */
export function checkResource(pcs: Pcs, cib: Element, id: string): Element {
  const resource = findResource(cib, id);
  if (!resource) throw new PcsError(`Resource '${id}' does not exist`);
  const stand = representative(cib, resource);
  if (stand && !pcs.options.force) throw new PcsError(`${wrongId(id, stand)}. Use --force to override.`);
  return resource;
}

/** The same for library commands: sets, tickets and, since pcs 0.12, rules. */
export function reportResource(pcs: Pcs, cib: Element, id: string): void {
  const { missingResource, stopsAtFirstResource } = pcs.profile.constraints;
  const resource = findResource(cib, id);
  const stand = resource && representative(cib, resource);
  if (resource && !stand) return;
  const report = stand
    ? overridable(wrongId(id, stand), pcs.options.force)
    : missingResource(id, new IdMaker(cib).has(id));
  if (report.severity === 'error' && stopsAtFirstResource) throw new LibraryError([report]);
  pcs.report(report);
}

/** Lists the constraints that a new one repeats, and ends the command unless it is forced. */
export function reportDuplicates(pcs: Pcs, same: readonly Element[], oneLine = idOf): void {
  if (same.length === 0) return;
  const { duplicateLines, duplicateMessage } = pcs.profile.constraints;
  pcs.note('Duplicate constraints:');
  for (const line of same.flatMap((each) => duplicateLines?.(each) ?? oneLine(each))) pcs.note(`  ${line}`);
  pcs.stopOnErrors(overridable(duplicateMessage, pcs.options.force));
}

/** `name=value` words of the older commands, none of which may be empty. */
export function parseFilledOptions(words: readonly string[]): Map<string, string> {
  const options = parseOptions(words);
  for (const [name, value] of options) if (value === '') throw new PcsUsageError(`value of '${name}' option is empty`);
  return options;
}

/** Old names of roles are deprecated in words, whatever the schema. */
export function warnOldRole(pcs: Pcs, typed: string): void {
  const lower = typed.toLowerCase();
  if (lower !== 'master' && lower !== 'slave') return;
  if (!pcs.profile.constraints.roles.includes(capitalize(typed))) return;
  pcs.deprecated(
    `Role value '${typed}' is deprecated and should not be used, use '${lower === 'master' ? 'Promoted' : 'Unpromoted'}' instead`,
  );
}

export const isSet = (constraint: Element) => constraint.children.some((child) => child.name === 'resource_set');

/** The commands that list constraints have their own message for a missing CIB. */
export async function cibToList(pcs: Pcs): Promise<Element> {
  try {
    return await pcs.cib();
  } catch (failure) {
    if (!(failure instanceof NoCibError)) throw failure;
    throw new PcsError('unable to process cib');
  }
}
