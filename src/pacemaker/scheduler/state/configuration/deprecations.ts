import type { Resource } from '../../model/resource';
import type { Reader } from '../reader';

export const deprecated = (what: string, instead?: string): string =>
  `Support for ${what} is deprecated and will be removed in a future release${instead ? ` (use ${instead} instead)` : ''}`;

export function checkDeprecations(reader: Reader, resource: Resource): void {
  if (resource.meta.get('restart-type') === 'restart')
    reader.reportProblem('warning', 'pe__unpack_resource', deprecated('restart-type'));
  if (resource.kind !== 'group') return;
  for (const [name, isSet] of [
    ['ordered', resource.ordered],
    ['collocated', resource.colocated],
  ] as const)
    if (!isSet)
      reader.reportProblem(
        'warning',
        'set_group_flag',
        deprecated(`the '${name}' group meta-attribute`, 'a resource set'),
      );
}
