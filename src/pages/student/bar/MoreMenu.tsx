import { lazy, Suspense, useState } from 'react';
import { RELEASE } from '../../../kernel/release';
import { getMessages, useMessages, useTranslate } from '../../messages';
import { licenseMessages } from '../../shared/license-messages';
import { openLicenses } from '../../shared/licenses';
import { confirmReset } from '../../shared/state/confirmation';
import { FONT_SIZE_MAX, FONT_SIZE_MIN, FONT_SIZE_STEP, useSettings } from '../../shared/state/settings';
import { MoreIcon } from '../../shared/ui/icons';
import { MenuButton, underHeading } from '../../shared/ui/MenuButton';
import type { MenuItem } from '../../shared/ui/PopupMenu';
import { useNarrow } from '../../shared/ui/use-narrow';
import { exportWorld, importWorld } from '../backup/world-files';
import { useClassroom, useMayHandIn } from '../classroom/classroom';
import { PRESENTER_MODE } from '../classroom/presenter-messages';
import { usePresenting } from '../classroom/presenting';
import { togglePresenting } from '../classroom/toggle-presenting';
import { EXTRAS, type ExtraName } from '../dock/extras';
import { closeTimeline, openExtra, openTimeline } from '../dock/panels';
import { isRearranged, resetLayout } from '../dock/reset-layout';
import { useIsTimelineOpen, useIsTimeShown } from '../dock/time-shown';
import { navigate, PAGES, PLACES } from '../pages';

const AboutDialog = lazy(() => import('./AboutDialog'));

function hideTime(): void {
  closeTimeline();
  useIsTimeShown.setState(false);
}

/** What has no room in the top bar. */
export function MoreMenu({ openKeys, hasPlaces }: { openKeys: () => void; hasPlaces: boolean }) {
  const t = useMessages();
  const translate = useTranslate();
  const isNarrow = useNarrow();
  const isInClass = useClassroom();
  const mayHandIn = useMayHandIn();
  const [isAboutOpen, setAboutOpen] = useState(false);
  const panel = (name: ExtraName) => ({ label: translate(EXTRAS[name].title), run: () => openExtra(name) });
  const items = (): MenuItem[] => {
    const { fontSize, screenReader, set } = useSettings.getState();
    const hasTimeline = useIsTimelineOpen.getState();
    const isDark = document.documentElement.dataset.theme === 'dark';
    const places = PLACES.map((name) => ({ label: translate(PAGES[name].title), run: () => navigate(`#${name}`) }));
    return [
      ...(hasPlaces ? places : []),
      ...(mayHandIn ? [panel('hand-in')] : []),
      ...(isInClass ? [panel('follow')] : []),
      panel('browser'),
      { label: t.clock.controls, checked: hasTimeline, run: hasTimeline ? hideTime : openTimeline },
      { label: t.undo.reset, run: confirmReset },
      { label: t.settings.export, run: () => void exportWorld() },
      { label: t.settings.import, run: importWorld },
      ...underHeading(t.settings.display, [
        { label: t.settings.darkTheme, checked: isDark, run: () => set({ theme: isDark ? 'light' : 'dark' }) },
        {
          label: t.settings.larger,
          disabled: fontSize >= FONT_SIZE_MAX,
          run: () => set({ fontSize: fontSize + FONT_SIZE_STEP }),
        },
        {
          label: t.settings.smaller,
          disabled: fontSize <= FONT_SIZE_MIN,
          run: () => set({ fontSize: fontSize - FONT_SIZE_STEP }),
        },
        { label: t.settings.screenReader, checked: screenReader, run: () => set({ screenReader: !screenReader }) },
        { label: translate(PRESENTER_MODE), checked: usePresenting.getState(), run: togglePresenting },
        { label: t.settings.fullScreen, note: 'F11', run: () => void document.documentElement.requestFullscreen() },
        ...(!isNarrow && isRearranged() ? [{ label: t.dock.reset, run: resetLayout }] : []),
      ]),
      ...underHeading(t.app.help, [
        { label: t.keys.title, note: '?', run: openKeys },
        panel('support'),
        { label: getMessages(licenseMessages).title, run: openLicenses },
        { label: t.app.about, note: RELEASE, run: () => setAboutOpen(true) },
      ]),
    ];
  };
  return (
    <>
      <MenuButton label={t.app.more} title={t.app.more} items={items}>
        <MoreIcon />
      </MenuButton>
      <Suspense>{isAboutOpen && <AboutDialog close={() => setAboutOpen(false)} />}</Suspense>
    </>
  );
}
