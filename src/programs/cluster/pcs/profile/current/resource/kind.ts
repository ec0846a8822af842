/** pcs 0.12 refuses fence devices in `pcs resource`, and other resources in `pcs stonith`. */
import { findSection } from '../../../../../../pacemaker/cib/sections';
import type { Element } from '../../../../../../world/xml';
import type { Pcs } from '../../../context';
import { NoCibError, PcsError } from '../../../errors';
import { error } from '../../../reports';
import { findResource, idOf, isStonith } from '../../../resource/find';
import type { Run } from '../../../router';
import type { CommandChanges } from '../../changes';
import { around } from '../change';

/** The refusal of commands that end with "Errors have occurred". */
export const NO_DEVICE = error('This command does not accept stonith resource.');

/** The resources that the ids name, directly or through a tag. */
function resourcesNamed(cib: Element, ids: readonly string[]): Element[] {
  const tags = findSection(cib, 'tags')?.children ?? [];
  return ids
    .flatMap((id) => tags.find((tag) => idOf(tag) === id)?.children.map(idOf) ?? id)
    .flatMap((id) => findResource(cib, id) ?? []);
}

/** Without a CIB there is nothing to refuse, and the command reports that in its own words. */
export async function namesOtherKind(pcs: Pcs, ids: readonly string[], stonith: boolean): Promise<boolean> {
  if (ids.length === 0) return false;
  try {
    return resourcesNamed(await pcs.cib(), ids).some((resource) => isStonith(resource) !== stonith);
  } catch (failure) {
    if (failure instanceof NoCibError) return false;
    throw failure;
  }
}

/** `verb` is the command to use instead, if the other section has one. */
export async function refuseOtherKind(
  pcs: Pcs,
  ids: readonly string[],
  stonith: boolean,
  verb?: string,
): Promise<void> {
  if (!(await namesOtherKind(pcs, ids, stonith))) return;
  const [what, section] = stonith ? ['resources', 'resource'] : ['stonith resources', 'stonith'];
  const instead = verb === undefined ? '' : ` Please use 'pcs ${section} ${verb}' instead.`;
  throw new PcsError(`This command does not accept ${what}.${instead}`);
}

/** Wraps a command whose first argument, or each of whose arguments, is a resource. */
export function ofOneKind(ids: 'first' | 'all', stonith: boolean, verb?: string) {
  return around(
    (run): Run =>
      async (pcs, args) => {
        await refuseOtherKind(pcs, ids === 'all' ? args : args.slice(0, 1), stonith, verb);
        return run(pcs, args);
      },
  );
}

/** The changes of the commands that both sections have. */
export function sharedCommands(section: 'resource' | 'stonith'): CommandChanges {
  const stonith = section === 'stonith';
  return {
    [`${section} update`]: ofOneKind('first', stonith, 'update'),
    [`${section} meta`]: ofOneKind('first', stonith, 'meta'),
    [`${section} enable`]: ofOneKind('all', stonith, 'enable'),
    [`${section} op add`]: ofOneKind('first', stonith, 'op add'),
    [`${section} op delete`]: ofOneKind('first', stonith, 'op delete'),
    [`${section} op remove`]: ofOneKind('first', stonith, 'op delete'),
  };
}
