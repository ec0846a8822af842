import type { Builtin } from '../shell';

export const colon: Builtin = async () => 0;

export const trueBuiltin: Builtin = async () => 0;
