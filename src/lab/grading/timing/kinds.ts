import type { Action } from '../../../search/schedule';
import { inBoth, type Translated } from '../../../text/translated';
import { FAULT_NAMES } from '../../format/promise-title';
import type { SearchKind } from '../../format/search-kinds';

export const kindsText = (kinds: readonly SearchKind[]): Translated =>
  inBoth((language) => kinds.map((kind) => FAULT_NAMES[kind][language]).join(', '));

/** To a student, a split is a cut link too. */
export function isAmong(action: Action, kinds: readonly SearchKind[]): boolean {
  if (action.kind === 'repair') return isAmong(action.of, kinds);
  return kinds.some((kind) => kind === (action.kind === 'split' ? 'link' : action.kind));
}
