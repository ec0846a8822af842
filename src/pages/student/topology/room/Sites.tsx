import { Fragment, lazy, Suspense } from 'react';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { HEADING } from '../layout/arrangement';
import { grown } from '../layout/geometry';
import { groundOf } from '../layout/grounds';
import { roomMessages } from './messages';

const SiteTitle = lazy(() => import('../voting/SiteTitle'));

const MARGIN = 8;

/** The ground that each of several sites stands on, and the outline of a cluster that the lab has yet to build. */
export function Sites() {
  const t = useMessages(roomMessages);
  const { scene, layout } = useDrawing();

  return scene.sections.map((section) => {
    const [first] = section.equipment;
    const ground = groundOf(layout, scene, section);
    if (!first || !ground) return null;

    if (section.kind === 'planned') {
      const heading = scene.isDetailed ? HEADING : 0;
      const box = { ...ground, top: ground.top - heading, height: ground.height + heading };
      return (
        <p key={first.key} className="planned-cluster" style={grown(box, MARGIN, scene.isDetailed ? 3 : MARGIN)}>
          <span className={scene.isDetailed ? undefined : 'spoken'}>
            {t.toBuild(t.nodes(section.equipment.length))}
          </span>
        </p>
      );
    }
    if (section.kind !== 'cluster' || !scene.hasTitles) return null;

    return (
      <Fragment key={first.key}>
        <div className="site-ground" style={ground} />
        <Suspense>
          <SiteTitle site={first.site ?? ''} ground={ground} />
        </Suspense>
      </Fragment>
    );
  });
}
