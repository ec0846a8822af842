import type { ProgramTable } from '../../../shell/process';
import { corosync } from './corosync';
import { cfgtool } from './corosync-cfgtool';
import { cmapctl } from './corosync-cmapctl';
import { cpgtool } from './corosync-cpgtool';
import { keygen } from './corosync-keygen';
import { quorumtool } from './corosync-quorumtool';

/** The daemon's tools. `corosync` itself runs as a service; by hand it only tests configurations. */
export const programs: ProgramTable = {
  corosync,
  'corosync-cfgtool': cfgtool,
  'corosync-cmapctl': cmapctl,
  'corosync-cpgtool': cpgtool,
  'corosync-keygen': keygen,
  'corosync-quorumtool': quorumtool,
};
