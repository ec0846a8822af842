import type { PromisedFault } from '../../format/promise-schema';

/**
 * Besides its faults, a promise is tried after a move and at a later time. `pairs` is the search over two faults, and
 * `fallback` the last look at the fence devices that weren't needed.
 */
export type DerivedKind = PromisedFault | 'move' | 'rule-time' | 'pairs' | 'fallback';
