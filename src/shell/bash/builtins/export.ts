import type { Builtin } from '../shell';
import { mark } from './attributes';

export const exportBuiltin: Builtin = mark('export');
