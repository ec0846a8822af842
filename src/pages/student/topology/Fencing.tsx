import { lazy, Suspense } from 'react';
import type { PublicView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import { useMessages } from '../../messages';
import { columnOf, type Row } from './arrange';
import { classes, LANE_HEIGHT, useDrawing } from './drawing';
import { Glyph } from './Glyph';
import { linksHeight } from './links';
import { topologyMessages } from './messages';
import { Rail } from './Rail';

const Shots = lazy(() => import('./mechanism/Shots'));

/** From the bottom of a card to the bottom of its partition's outline. */
const CARD_MARGIN = 5;

export const fencingOf = (view: PublicView, site: string) =>
  view.sites.find((each) => each.site === site)?.fencing ?? null;

/** Room for a fence race is reserved, so that nothing moves when it begins. */
export function fencingHeight(view: PublicView, { sites }: Row): number {
  const settings = sites.flatMap(({ site }) => (site === '' ? [] : [fencingOf(view, site)]));
  return settings.length === 0 ? 0 : (settings.every((each) => each === 'off') ? 1 : 2) * LANE_HEIGHT;
}

/** The fencings of a row's machines or, while there are none, the devices that stand ready. */
export function Fencing({ row }: { row: Row }) {
  const { view } = useDrawing();
  const shots = view.mechanism.shots.filter(({ by, target, hit }) =>
    [by, hit ?? target].some((machine) => columnOf(row, machine) >= 0),
  );
  return (
    <div className="fencing" style={{ minHeight: Math.max(fencingHeight(view, row), shots.length * LANE_HEIGHT) }}>
      {shots.length > 0 ? (
        <Suspense>
          <Shots row={row} shots={shots} top={-linksHeight(view, row) - CARD_MARGIN} />
        </Suspense>
      ) : (
        <Devices row={row} />
      )}
    </div>
  );
}

function Devices({ row }: { row: Row }) {
  const t = useMessages(topologyMessages).fence;
  const { view } = useDrawing();
  const settings = row.sites.map(({ site }) => fencingOf(view, site)).filter((each) => each !== null);
  if (settings.length === 0) return null;
  if (settings.every((each) => each === 'off')) return <p className="rail-caption is-alone">{t.disabled}</p>;
  return (
    <Rail row={row} className="is-fencing" caption={t.devices}>
      {({ machine: { name }, site }) => {
        const fencing = fencingOf(view, site);
        if (fencing === null) return null;
        if (fencing === 'off') return <span className="rail-tag is-absent">{t.off}</span>;
        const paths = entryOf(fencing, name) ?? [];
        const devices = paths.map(({ device }) => device).join(', ');
        const isCertain = paths.some((path) => path.isCertain);
        return (
          <span
            className={classes('rail-tag', paths.length === 0 ? 'is-missing' : !isCertain && 'is-absent')}
            data-fences={name}
            title={paths.length === 0 ? t.cannot(name) : (isCertain ? t.can : t.may)(name, devices)}
          >
            <Glyph name={paths.length === 0 ? 'warning' : 'bolt'} />
            <span>{devices || t.none}</span>
          </span>
        );
      }}
    </Rail>
  );
}
