import { PACEMAKER } from '../../../xml/format';
import type { CibFacts } from '../facts/cib';

export const cib: CibFacts = {
  schemas: [
    ...['1.0', '1.2', '1.3'],
    ...Array.from({ length: 11 }, (_, minor) => `2.${minor}`),
    ...Array.from({ length: 10 }, (_, minor) => `3.${minor}`),
  ].map((version) => `pacemaker-${version}`),
  newestSchema: 'pacemaker-3.9',
  pseudoSchemas: [undefined, 'none', 'pacemaker-next'],
  updateMayDisableValidation: true,
  recoversXml: true,
  xmlStyle: PACEMAKER,
  printsRejected: true,
  failedTypeAttribute: 'object_type',
  readsOldAcls: true,
};
