export const MEGABYTE = 2 ** 20;

/** All given files together, as they are. */
export const GIVEN_BYTES_MAX = 100 * MEGABYTE;
/** All that is unpacked from them. */
export const UNPACKED_BYTES_MAX = 300 * MEGABYTE;
/** Logs shrink to a hundredth at best, so whatever expands more than this is refused early. */
export const EXPANSION_MAX = 500;
/** Archives inside archives, compression included. */
export const DEPTH_MAX = 6;
export const CIB_BYTES_MAX = 20 * MEGABYTE;
/** Of more, the newest are read. */
export const INPUTS_MAX = 2_000;
export const LOG_LINES_MAX = 1_000_000;
/** Longer lines are cut. */
export const LINE_LENGTH_MAX = 4_000;
