import type { Builtin } from '../shell';

export const falseBuiltin: Builtin = async () => 1;
