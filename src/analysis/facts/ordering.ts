import type { Element } from '../../world/xml';
import { modelOf } from './model';
import { predecessorsOf } from './relations';

/** Whether one primitive must have started before another may: by groups, order constraints and sets, also through others. */
export const startsBefore = (cib: Element, first: string, then: string): boolean =>
  predecessorsOf({ cluster: modelOf(cib) }, { baseId: then }).has(first);
