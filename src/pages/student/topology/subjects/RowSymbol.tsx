import type { RowKind } from '../../../../views/stage/diagram';

const PATHS: Record<RowKind, string> = {
  target: 'M8 1.5a6.5 6.5 0 1 0 .01 0zM8 5.5a2.5 2.5 0 1 0 .01 0z',
  portal: 'M3.5 14V6.5a4.5 4.5 0 0 1 9 0V14M1.5 14h13M10 9v.5',
  acl: 'M8 1.5l5.5 2v4c0 3.5-2.5 5.8-5.5 7-3-1.2-5.5-3.5-5.5-7v-4zM5.8 6.5h4.4M5.8 9h4.4',
  session: 'M2 5h11.5M11 2.5L13.5 5 11 7.5M14 11H2.5M5 8.5L2.5 11 5 13.5',
  disk: 'M2.5 4a5.5 2.3 0 0 1 11 0v8a5.5 2.3 0 0 1-11 0zM2.5 4a5.5 2.3 0 0 0 11 0',
  reservation: 'M4.5 5a3 3 0 1 0 .01 0zM7.5 8h7v2.5M11.5 8v2',
  partition: 'M1.5 4.5h13v7h-13zM6.5 4.5v7',
  pv: 'M1.5 4.5h13v7h-13zM5 4.5v7M8 4.5v7M11 4.5v7',
  vg: 'M8 2l6.5 3L8 8 1.5 5zM1.5 8L8 11l6.5-3M1.5 11L8 14l6.5-3',
  lv: 'M8 4.5L14.5 8 8 11.5 1.5 8z',
  filesystem: 'M1.5 3h4.5l1.5 2h7v8h-13z',
  lock: 'M3 7h10v7H3zM5 7V5a3 3 0 0 1 6 0v2',
  share: 'M2.5 2h4L8 3.5h5.5V10h-11zM8 10v4M3 14h10',
  domain: 'M2 2.5h12V11H2zM5 14h6M8 11v3',
  network: 'M1.5 3h13v5h-13zM4 8v5M8 8v5M12 8v5',
  image: 'M3 1.5h6.5L13 5v9.5H3zM8 7.5a2 2 0 1 0 .01 0z',
  snapshot: 'M1.5 5h3L6 3h4l1.5 2h3v8h-13zM8 6.5a2.2 2.2 0 1 0 .01 0z',
};

export function RowSymbol({ kind }: { kind: RowKind }) {
  return (
    <svg className="diagram-symbol" viewBox="0 0 16 16" aria-hidden="true">
      <path d={PATHS[kind]} />
    </svg>
  );
}
