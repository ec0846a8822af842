import type { Element } from '../../world/xml';
import { element } from '../../xml/new';
import { FEATURE_SET, NEWEST_SCHEMA } from './version';

/** The empty CIB of Pacemaker 2.1.5. `cibadmin --empty` prints it with `epoch` 1. */
export function newCib(epoch = 1): Element {
  return element(
    'cib',
    {
      crm_feature_set: FEATURE_SET,
      'validate-with': NEWEST_SCHEMA,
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
