import { builtin } from './builtin-program';

export const printf = builtin('printf');
