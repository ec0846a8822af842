import type { Program } from '../../../shell/process';

export const fail: Program = async () => 1;
