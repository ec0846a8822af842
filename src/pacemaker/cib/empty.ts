import type { Element } from '../../world/xml';
import { element } from '../../xml/new';
import { COURSE } from '../release/course';
import type { Release } from '../release/types';

/** The empty CIB of a new cluster. `cibadmin --empty` prints it with `epoch` 1. */
export function newCib(epoch = 1, release: Release = COURSE): Element {
  return element(
    'cib',
    {
      crm_feature_set: release.featureSet,
      'validate-with': release.cib.newestSchema,
      epoch: String(epoch),
      num_updates: '0',
      admin_epoch: '0',
    },
    [
      element('configuration', {}, [
        element('crm_config'),
        element('nodes'),
        element('resources'),
        element('constraints'),
      ]),
      element('status'),
    ],
  );
}
