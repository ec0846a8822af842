import type { Element } from '../../world/xml';
import { sameTree, withAttributes } from '../../xml/tree';
import { childNamed } from '../../xml/walk';
import { CibError } from './errors';
import type { CibOperation } from './operations';
import { cibVersion } from './version';

function configurationOf(cib: Element): Element | undefined {
  return childNamed(cib, 'configuration');
}

/** Whether the configuration section differs: such changes count in `epoch` and are written to disk. */
export function configurationChanged(before: Element, after: Element): boolean {
  const first = configurationOf(before);
  const second = configurationOf(after);
  if (!first || !second) return first !== second;
  return !sameTree(first, second) || before.attributes['validate-with'] !== after.attributes['validate-with'];
}

function addsEmptySection(before: Element, after: Element): boolean {
  const [old = [], made = []] = [before, after].map((cib) => configurationOf(cib)?.children);
  return made.length === old.length + 1 && made.at(-1)?.children.length === 0;
}

/**
 * The changed CIB with its counters moved on: a changed configuration raises `epoch` and resets `num_updates`,
 * anything else raises `num_updates`. Gives `before` itself when nothing changed.
 */
export function countChange(before: Element, after: Element, kind: CibOperation['kind']): Element {
  if (kind === 'bump') {
    return withAttributes(before, { epoch: String(cibVersion(before).epoch + 1), num_updates: '0' });
  }
  if (after === before || sameTree(before, after)) return before;
  // A difference brings the version that it leads to.
  if (kind === 'patch') return after;
  if (kind === 'upgrade') {
    const [first, second] = [configurationOf(before), configurationOf(after)];
    const isSame = first === second || (first && second && sameTree(first, second));
    return withAttributes(after, isSame ? { num_updates: '2' } : { epoch: '2', num_updates: '0' });
  }
  const old = cibVersion(before);
  const given = cibVersion(after);
  const isNewer = given.adminEpoch > old.adminEpoch || given.epoch > old.epoch;
  const isOlder = given.adminEpoch < old.adminEpoch || (given.adminEpoch === old.adminEpoch && given.epoch < old.epoch);
  if (kind === 'modify' && isOlder) throw new CibError('old');
  if (kind === 'create' && addsEmptySection(before, after)) return after;
  // Another schema alone is written to disk, but is no new epoch.
  if (configurationChanged(before, { ...after, attributes: before.attributes })) {
    if (kind === 'replace' && isNewer) return after;
    return withAttributes(after, { epoch: String(Math.max(old.epoch, given.epoch) + 1), num_updates: '0' });
  }
  if (kind === 'replace' && isNewer) return after;
  return withAttributes(after, { num_updates: String(Math.max(old.numUpdates, given.numUpdates) + 1) });
}
