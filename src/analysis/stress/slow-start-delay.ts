/** How much longer a slow start takes. It fits into Pacemaker's default timeout of 20 s twice. */
export const SLOW_START_S = 8;
