import type { ProgramTable } from '../../../shell/process';
import { hexdump } from './hexdump';
import { od } from './od';
import { strings } from './strings';
import { xxd } from './xxd';

export const programs: ProgramTable = { hexdump, od, strings, xxd };
