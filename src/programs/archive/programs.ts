import type { ProgramTable } from '../../shell/process';
import { gunzip, gzip, zcat } from './gzip';
import { tar } from './tar';

export const programs: ProgramTable = { gunzip, gzip, tar, zcat };
