import { digestProgram } from './digest-program';

export const md5sum = digestProgram('md5');
