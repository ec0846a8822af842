import type { ProgramTable } from '../../../shell/process';
import { base32 } from './base32';
import { base64 } from './base64';
import { dos2unix } from './dos2unix';
import { unix2dos } from './unix2dos';

export const programs: ProgramTable = { base32, base64, dos2unix, unix2dos };
