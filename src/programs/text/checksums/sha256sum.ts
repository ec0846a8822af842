import { digestProgram } from './digest-program';

export const sha256sum = digestProgram('sha256');
