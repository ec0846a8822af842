import type { SupportTable } from '../../../kernel/support';
import { UNCALLED_HANDLERS } from './options';

/** The settings of drbd.conf whose effect is missing. The others work, or only tune speed. */
export const DRBD_SETTINGS = {
  unsimulated: `${UNCALLED_HANDLERS} after-sb-0pri=disconnect after-sb-0pri=discard-younger-primary
    after-sb-0pri=discard-older-primary after-sb-0pri=discard-zero-changes after-sb-0pri=discard-least-changes
    after-sb-1pri=disconnect after-sb-1pri=consensus after-sb-1pri=discard-secondary after-sb-2pri=disconnect
    allow-remote-read=yes always-asbp=no become-primary-on bitmap=yes disk-timeout=0 ko-count=7 on-congestion=block
    on-io-error=detach on-no-data-accessible=io-error on-suspended-primary-outdated=disconnect
    quorum-minimum-redundancy=off resync-after rr-conflict=disconnect size transport=tcp wait-after-sb=no`,
} satisfies SupportTable;
