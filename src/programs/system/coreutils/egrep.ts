import { grepProgram } from './grep';

/** `grep -E`. */
export const egrep = grepProgram('extended');
