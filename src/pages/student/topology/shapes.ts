import type { ChipState } from './chips';

/** One shape per resource state, shared by chips, lists and the explanation panel. The view box is 12 × 12. */
export const CHIP_SHAPES: Record<ChipState, string> = {
  started:
    'M3.4 1.6h5.2a1.8 1.8 0 0 1 1.8 1.8v5.2a1.8 1.8 0 0 1-1.8 1.8h-5.2a1.8 1.8 0 0 1-1.8-1.8v-5.2a1.8 1.8 0 0 1 1.8-1.8z',
  promoted: 'M6 .4l1.7 3.6 3.9.5-2.9 2.7.8 3.9L6 9.2l-3.5 1.9.8-3.9L.4 4.5 4.3 4z',
  unpromoted: 'M6 1.4l1.4 3 3.2.4-2.4 2.2.7 3.2L6 8.6l-2.9 1.6.7-3.2-2.4-2.2 3.2-.4z',
  starting: 'M3 1.6l7 4.4-7 4.4z',
  stopping: 'M1.6 3h8.8L6 10z',
  failed: 'M2.2 2.2l7.6 7.6M9.8 2.2l-7.6 7.6',
  blocked: 'M6 .8a5.2 5.2 0 1 0 .01 0zM3 5h6v2h-6z',
  lost: 'M6 1L11.2 10.6H.8z',
  stopped: 'M2.8 2.8h6.4v6.4h-6.4z',
  disabled: 'M2.8 2.8h6.4v6.4h-6.4zM1.4 10.6l9.2-9.2',
};
