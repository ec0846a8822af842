/** The input of an earlier part, compressed. It is a code without the mark, which would be taken for another result. */
import { codeOf, readAs } from '../class/code';
import { CODE_MARK } from '../class/code-text';
import { legsSchema, type Run } from '../class/run';

export const packLegs = (legs: Run['legs']): string => codeOf(legs).slice(CODE_MARK.length);

/** Throws RefusalError. */
export const unpackLegs = (packed: string): Run['legs'] => readAs(legsSchema, CODE_MARK + packed);
