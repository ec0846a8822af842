import { display as course } from '../course/display';
import type { DisplayFacts } from '../facts/display';

export const display: DisplayFacts = {
  exits: {
    0: 'OK',
    1: 'Error occurred',
    2: 'Invalid parameter',
    3: 'Unimplemented',
    4: 'Insufficient privileges',
    5: 'Not installed',
    6: 'Not configured',
    7: 'Not running',
    8: 'Promoted',
    9: 'Failed in promoted role',
    190: 'Service is active but might fail soon',
    191: 'Service is promoted but might fail soon',
    193: 'No exit status available',
    198: 'Interrupted by signal',
  },
  unknownExit: 'Unknown exit status',
  statuses: {
    ...course.statuses,
    '-1': 'Pending',
    '0': 'Done',
    '2': 'Timed out',
    '3': 'Unsupported',
    '9': 'Cannot execute now',
    '11': 'CIB secrets unavailable',
  },
  wholeUnits: true,
  marksMaintenance: true,
  describesAll: true,
  launcherInSummary: true,
  countsShownMembers: true,
  ticketSeparator: '\t',
  scorePrefixes: {
    ...course.scorePrefixes,
    clone: 'pcmk__clone_assign',
    bundle: 'pcmk__bundle_assign',
    utilization: 'pcmk__assign_resource',
  },
  inactivePromotion: (score) => `(inactive): ${score}`,
};
