import type { PublicView } from '../../../engine/views/view';
import { entryOf } from '../../../kernel/records';
import { useMessages } from '../../messages';
import type { Row } from './arrange';
import { classes, useDrawing } from './drawing';
import { Glyph } from './Glyph';
import { topologyMessages } from './messages';
import { arrowFrom, between, Rail } from './Rail';

export const fencingOf = (view: PublicView, site: string) =>
  view.sites.find((each) => each.site === site)?.fencing ?? null;

/** Below each node, the devices that can fence it. An arrow leads from a node to the one that it has fenced. */
export function FenceRail({ row, isLast }: { row: Row; isLast: boolean }) {
  const t = useMessages(topologyMessages).fence;
  const { view } = useDrawing();
  const settings = row.sites.map(({ site }) => fencingOf(view, site)).filter((each) => each !== null);
  if (settings.length === 0) return null;
  if (settings.every((each) => each === 'off')) return isLast && <p className="rail-caption is-alone">{t.disabled}</p>;
  const shots = row.columns.flatMap(({ machine: { fence } }, to) => {
    const from = row.columns.findIndex(({ machine }) => machine.name === fence?.by);
    return from < 0 || from === to ? [] : [{ from, to }];
  });
  const lines = shots.map(({ from, to }) => ({ ...between(from, to), className: 'is-bad' }));
  const { name, fence } = row.columns.find(({ machine }) => machine.fence?.state === 'done')?.machine ?? {};
  const caption = name && fence ? `${t.devices} · ${t.shot(fence.by, name, fence.action)}` : t.devices;
  return (
    <Rail row={row} className="is-fencing" caption={caption} lines={lines}>
      {({ machine, site }, at) => {
        const fencing = fencingOf(view, site);
        if (fencing === null) return null;
        if (fencing === 'off') return <span className="rail-tag is-absent">{t.off}</span>;
        const shot = shots.find(({ to }) => to === at);
        if (!shot && shots.some(({ from }) => from === at))
          return <span className="rail-tag is-origin">{machine.name}</span>;
        // The arrow only passes this node.
        if (!machine.fence && lines.some(({ from, to }) => from < at && at < to)) return null;
        const paths = entryOf(fencing, machine.name) ?? [];
        const devices = paths.map(({ device }) => device).join(', ');
        const isCertain = paths.some((path) => path.isCertain);
        return (
          <span
            className={classes(
              'rail-tag',
              paths.length === 0 ? 'is-missing' : !isCertain && 'is-absent',
              machine.fence && 'is-bad',
              shot && arrowFrom(shot.from, at),
            )}
            data-fences={machine.name}
            title={paths.length === 0 ? t.cannot(machine.name) : (isCertain ? t.can : t.may)(machine.name, devices)}
          >
            <Glyph name={paths.length === 0 ? 'warning' : 'bolt'} />
            <span>{devices || t.none}</span>
          </span>
        );
      }}
    </Rail>
  );
}
