import type { ProgramTable } from '../../../shell/process';
import { multipath } from './multipath';
import { multipathd } from './multipathd';

export const programs: ProgramTable = { multipath, multipathd };
