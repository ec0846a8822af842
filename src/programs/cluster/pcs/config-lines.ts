import type { Element } from '../../../world/xml';
import { alertLines } from './alert';
import { allLines as constraintLines } from './constraint/constraint';
import { idLabel } from './constraint/rule';
import type { Pcs } from './context';
import { defaultsLines } from './defaults/defaults';
import { propertyLines } from './property';
import { allLines as resourceLines } from './resource/show';
import { tagLines } from './tag';
import { indent } from './text';

/** Everything that a CIB configures, from its resources to its tags. */
export function configLines(pcs: Pcs, cib: Element): string[] {
  const view = { all: false, ids: idLabel(true), now: pcs.now };
  const tags = tagLines(cib);
  return [
    'Resources:',
    ...indent(resourceLines(pcs, cib, false)),
    '',
    'Stonith Devices:',
    ...indent(resourceLines(pcs, cib, true)),
    'Fencing Levels:',
    ...indent(pcs.profile.stonith.levelLines(cib)),
    '',
    ...constraintLines(pcs, cib, true, false),
    '',
    'Alerts:',
    ...alertLines(cib),
    '',
    'Resources Defaults:',
    ...indent(defaultsLines(cib, 'rsc', view)),
    'Operations Defaults:',
    ...indent(defaultsLines(cib, 'op', view)),
    '',
    'Cluster Properties:',
    ...indent(propertyLines(cib), ' '),
    '',
    'Tags:',
    ...(tags.length === 0 ? [' No tags defined'] : indent(tags, ' ')),
  ];
}
