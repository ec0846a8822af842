import type { ProgramTable } from '../../shell/process';
import { gunzip, gzip, zcat } from './gzip';
import { tar } from './tar';
import { unzip, zip } from './zip';

export const programs: ProgramTable = { gunzip, gzip, tar, unzip, zcat, zip };
