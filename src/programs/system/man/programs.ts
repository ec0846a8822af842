import type { ProgramTable } from '../../../shell/process';
import { apropos } from './apropos';
import { man } from './man';
import { whatis } from './whatis';

export const programs: ProgramTable = { apropos, man, whatis };
