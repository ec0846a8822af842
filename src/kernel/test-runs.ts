/** The options of a test that repeats what another covers. The gate or the sweep runs it, and `npm run test:ci` leaves it out. */
export const RELEASE_ONLY = { tags: ['release'] };

/** The options of one row of a table whose other rows are enough for `npm run test:ci`. */
export const everydayIf = (isEveryday: boolean): { tags?: string[] } => (isEveryday ? {} : RELEASE_ONLY);

/** How many random cases a property is tried on in each of the two runs, with the options of that test. */
export const sampleSizes = (everyday: number, release: number) =>
  [everyday, release].map((size) => ({ size, options: everydayIf(size === everyday) }));
