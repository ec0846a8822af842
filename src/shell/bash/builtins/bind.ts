import type { Builtin } from '../shell';

export const bind: Builtin = async () => 0;
