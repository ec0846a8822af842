import type { DiskAccess } from '../../../views/disk-view';
import './disks.css';

const CIRCLE = 'M0 -4.5a4.5 4.5 0 1 0 .01 0z';
const SHAPES: Record<DiskAccess, string> = {
  attached: CIRCLE,
  mounted: CIRCLE,
  guest: CIRCLE,
  waiting: 'M-4.5 -5h9L-4.5 5h9z',
  refused: `${CIRCLE}M-3 3L3 -3`,
  bounced: `${CIRCLE}M-3 3L3 -3`,
  lost: 'M-4 -4L4 4M4 -4L-4 4',
};

const KEY = 'M-3 -2.2a2.2 2.2 0 1 0 .01 0zM-.8 0H5v2.5';

/** How a machine can use a shared disk. Without `access`, only its key is left there. */
export function DiskMark({ access }: { access: DiskAccess | undefined }) {
  return (
    <svg className={`disk-mark is-${access ?? 'key'}`} viewBox="-6 -6 12 12" aria-hidden="true">
      <path d={access ? SHAPES[access] : KEY} />
    </svg>
  );
}
