import type { Builtin } from '../shell';
import { mark } from './attributes';

export const readonlyBuiltin: Builtin = mark('readonly');
