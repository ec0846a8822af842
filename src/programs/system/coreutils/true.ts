import type { Program } from '../../../shell/process';

export const succeed: Program = async () => 0;
