import type { DiskView } from '../../../engine/views/disk-view';

/** The height of a disk row, and the extra height for reservation keys. */
const ROW = { height: 21, keys: 10 } as const;
/** Further disks are collapsed into a count that opens the list view. */
const ROWS_MAX = 4;

export interface DiskRows {
  /** `y` is the position of the row's line, measured from the top of the first row. */
  readonly rows: readonly { readonly disk: DiskView; readonly y: number }[];
  readonly more: number;
  readonly height: number;
}

export function diskRows(disks: readonly DiskView[]): DiskRows {
  let height = 0;
  const rows = disks.slice(0, disks.length > ROWS_MAX ? ROWS_MAX - 1 : ROWS_MAX).map((disk) => {
    const y = height + ROW.height / 2;
    height += ROW.height + (disk.users.some(({ key }) => key !== null) ? ROW.keys : 0);
    return { disk, y };
  });
  const more = disks.length - rows.length;
  return { rows, more, height: height + (more > 0 ? ROW.height : 0) };
}
