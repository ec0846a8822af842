import { digestProgram } from './digest-program';

export const sha1sum = digestProgram('sha1');
