import type { Builtin } from '../shell';

export const compopt: Builtin = async () => 0;
