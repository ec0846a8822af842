import type { Builtin } from '../shell';
import { jump } from './control-flow';

export const breakBuiltin: Builtin = jump('break');
