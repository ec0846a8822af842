import { cib as course } from '../course/cib';
import type { CibFacts } from '../types';

export const cib: CibFacts = {
  schemas: [...course.schemas, 'pacemaker-3.10', 'pacemaker-4.0'],
  newestSchema: 'pacemaker-4.0',
};
