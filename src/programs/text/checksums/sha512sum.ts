import { digestProgram } from './digest-program';

export const sha512sum = digestProgram('sha512');
