import type { Builtin } from '../shell';
import { declare } from './declare';

export const typeset: Builtin = declare('typeset');
