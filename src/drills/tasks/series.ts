/** An exam's papers are numbered in series. Each class takes another, so that a copy of the course deals other papers. */

const SERIES_LENGTH = 2 ** 16;

/** The number before the first of a paper's series. */
export const seriesStartOf = (number: number): number => Math.trunc((number - 1) / SERIES_LENGTH) * SERIES_LENGTH;
