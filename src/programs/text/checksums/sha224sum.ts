import { digestProgram } from './digest-program';

export const sha224sum = digestProgram('sha224');
