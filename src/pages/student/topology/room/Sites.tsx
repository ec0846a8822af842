import { Fragment } from 'react';
import { useMessages } from '../../../messages';
import { siteName } from '../../../shared/state/cluster';
import { classes, useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { HEADING } from '../layout/arrangement';
import { type Box, grown, spanning } from '../layout/geometry';
import { unitsIn } from '../layout/layout';
import { topologyMessages } from '../messages';
import { roomMessages } from './messages';

const MARGIN = 8;

/** The ground that each of several sites stands on, and the outline of a cluster that the lab has yet to build. */
export function Sites() {
  const t = useMessages(roomMessages);
  const { scene, layout } = useDrawing();

  return scene.sections.map((section) => {
    const units = unitsIn(layout, section);
    const [first] = units;
    if (!first) return null;

    const box = spanning(first.box, (units.at(-1) ?? first).box);
    const under = (lines: number) => ({ ...box, top: box.top - lines * HEADING, height: box.height + lines * HEADING });
    if (section.kind === 'planned')
      return (
        <p
          key={first.key}
          className="planned-cluster"
          style={grown(under(Number(scene.isDetailed)), MARGIN, scene.isDetailed ? 3 : MARGIN)}
        >
          <span className={scene.isDetailed ? undefined : 'spoken'}>{t.toBuild(t.nodes(units.length))}</span>
        </p>
      );
    if (section.kind !== 'cluster' || !scene.hasTitles) return null;

    const ground = under(scene.hasVotes ? 2 : 1);
    return (
      <Fragment key={first.key}>
        <div className="site-ground" style={grown(ground, MARGIN)} />
        <SiteTitle site={first.site ?? ''} box={{ ...ground, height: HEADING }} />
      </Fragment>
    );
  });
}

/** A cluster's name and tickets. */
function SiteTitle({ site, box }: { site: string; box: Box }) {
  const t = useMessages(topologyMessages).topology;
  const { view, scene } = useDrawing();
  const tickets = view.sites.find((each) => each.site === site)?.tickets ?? [];
  const granted = tickets.filter(({ isGranted }) => isGranted);
  return (
    <p className="site-title" style={box}>
      <strong>{siteName(site)}</strong>
      {granted.map(({ name }) => (
        <span
          key={name}
          className={classes('ticket', view.health.violations.some(({ what }) => what === name) && 'is-twice')}
          data-slide={`ticket ${name}`}
          data-place={site}
          title={t.holdsTicket(name)}
        >
          <Glyph name="ticket" />
          <span>{name}</span>
        </span>
      ))}
      {scene.isDetailed && tickets.length > 0 && granted.length === 0 && (
        <span className="ticket is-absent">{t.noTicket}</span>
      )}
    </p>
  );
}
