import type { Builtin } from '../shell';
import { declare } from './declare';

export const local: Builtin = declare('local');
