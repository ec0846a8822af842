import { builtin } from './builtin-program';

export const test = builtin('test');
export const bracket = builtin('[');
