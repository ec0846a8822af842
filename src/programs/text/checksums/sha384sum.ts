import { digestProgram } from './digest-program';

export const sha384sum = digestProgram('sha384');
