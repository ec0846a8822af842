/** The id of the row that holds the configuration review. It has no faults. */
export const REVIEW = 'review';
