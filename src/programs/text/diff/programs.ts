import type { ProgramTable } from '../../../shell/process';
import { cmp } from './cmp';
import { diff } from './diff';
import { diff3 } from './diff3';
import { patch } from './patch';
import { sdiff } from './sdiff';

export const programs: ProgramTable = { cmp, diff, diff3, patch, sdiff };
