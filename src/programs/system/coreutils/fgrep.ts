import { grepProgram } from './grep';

/** `grep -F`. */
export const fgrep = grepProgram('fixed');
