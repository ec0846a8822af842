/** The build sets up named worlds with seed 0, the course's labs with seed 1, and chapters' worlds with negative ones. */
const FIRST_FREE_SEED = 2;

/**
 * The seed of a new start. With the seed of its set-up, a world would generate the same ids again: two DRBD replicas
 * that have diverged would get one UUID, and pass for identical.
 */
export const unusedSeed = (drawn: number): number => Math.max(drawn, FIRST_FREE_SEED);
