import type { Builtin } from '../shell';
import { jump } from './control-flow';

export const continueBuiltin: Builtin = jump('continue');
