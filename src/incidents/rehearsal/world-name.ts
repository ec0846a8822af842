/** Begins the name of a rehearsal's world. The cluster's name follows. */
export const REHEARSAL_PREFIX = 'rehearsal-';
