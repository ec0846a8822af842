import { lazy, Suspense, useState } from 'react';
import { useMessages } from '../messages';
import { FIRST_PAGE, manualLink, placeIn, useFragment, withoutManual } from '../shared/manual/address';
import { manualMessages } from '../shared/manual/messages';
import { PanelBoundary } from '../shared/ui/PanelBoundary';

export const loadManual = () => import('../shared/manual/Manual');

const Manual = lazy(loadManual);

/** Opens the manual where it was left, and closes it. The address keeps the open draft meanwhile. */
export function ManualButton() {
  const t = useMessages(manualMessages);
  const place = placeIn(useFragment());
  const [last, setLast] = useState(FIRST_PAGE);
  if (place && place.path !== last) setLast(place.path);

  // A draft gets its address when it is first stored, and that causes no render. So the link is made on the click.
  const toggle = () => {
    location.hash = place ? withoutManual(location.hash) : manualLink({ path: last }, location.hash);
  };

  return (
    <button type="button" className="bar-button" onClick={toggle}>
      {place ? t.close : t.title}
    </button>
  );
}

/** Lies over the draft, which stays as it is. */
export function StudioManual() {
  return (
    <main className="studio-manual">
      <PanelBoundary>
        <Suspense>
          <Manual />
        </Suspense>
      </PanelBoundary>
    </main>
  );
}
