import { getMessages, useMessages } from '../../messages';
import { licenseMessages, openLicenses } from '../../shared/licenses';
import { act } from '../../shared/state/actions';
import { confirmReset } from '../../shared/state/confirmation';
import { FONT_SIZE_MAX, FONT_SIZE_MIN, FONT_SIZE_STEP, type Theme, useSettings } from '../../shared/state/settings';
import { exportWorld, importWorld } from '../../shared/state/world-files';
import { BookIcon, GlobeIcon, LayoutIcon, MoreIcon, ThemeIcon } from '../../shared/ui/icons';
import { MenuButton } from '../../shared/ui/MenuButton';
import type { MenuItem } from '../../shared/ui/PopupMenu';
import { useNarrow } from '../../shared/ui/use-narrow';
import { choosePreset, PRESETS, resetLayout } from '../dock/presets';
import { OPEN_MENU_TITLE, openMenuItems } from './open-menu';

const THEMES: readonly Theme[] = ['system', 'light', 'dark'];

export function OpenMenu() {
  const language = useSettings((settings) => settings.language);
  return (
    <MenuButton
      label={OPEN_MENU_TITLE[language]}
      title={OPEN_MENU_TITLE[language]}
      items={() => openMenuItems(language)}
    >
      <BookIcon />
      <span className="wide-only">{OPEN_MENU_TITLE[language]}</span>
    </MenuButton>
  );
}

export function LayoutMenu() {
  const t = useMessages().layout;
  const preset = useSettings((settings) => settings.preset);
  return (
    <MenuButton
      label={t.menu}
      title={t.menu}
      items={() => [
        ...PRESETS.map((name) => ({ label: t[name], checked: name === preset, run: () => choosePreset(name) })),
        { label: t.reset, run: resetLayout },
      ]}
    >
      <LayoutIcon />
    </MenuButton>
  );
}

export function LanguageMenu() {
  const t = useMessages().settings;
  const { language, set } = useSettings();
  return (
    <MenuButton
      label={t.language}
      title={t.language}
      items={() => [
        { label: '한국어', checked: language === 'ko', run: () => set({ language: 'ko' }) },
        { label: 'English', checked: language === 'en', run: () => set({ language: 'en' }) },
      ]}
    >
      <GlobeIcon />
      <span className="bar-text">{language === 'ko' ? '한' : 'EN'}</span>
    </MenuButton>
  );
}

function themeItems(): MenuItem[] {
  const t = getMessages().settings;
  const { theme, set } = useSettings.getState();
  return THEMES.map((name) => ({ label: t[name], checked: name === theme, run: () => set({ theme: name }) }));
}

export function ThemeMenu() {
  const t = useMessages().settings;
  return (
    <MenuButton label={t.theme} title={t.theme} items={themeItems}>
      <ThemeIcon />
    </MenuButton>
  );
}

export function MoreMenu({ openKeys }: { openKeys: () => void }) {
  const t = useMessages();
  const { fontSize, screenReader, set } = useSettings();
  const isNarrow = useNarrow();
  const offBar = (): MenuItem[] => [
    { heading: t.clock.title, label: t.clock.step, run: act.step },
    ...themeItems().map((item, index) => (index === 0 ? { ...item, heading: t.settings.theme } : item)),
  ];
  return (
    <MenuButton
      label={t.app.more}
      title={t.app.more}
      items={() => [
        { label: t.undo.reset, run: confirmReset },
        { label: t.settings.export, run: () => void exportWorld() },
        { label: t.settings.import, run: importWorld },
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
        {
          label: t.settings.screenReader,
          checked: screenReader,
          run: () => set({ screenReader: !screenReader }),
        },
        { label: t.settings.fullScreen, note: 'F11', run: () => void document.documentElement.requestFullscreen() },
        { label: t.keys.title, note: '?', run: openKeys },
        { label: getMessages(licenseMessages).title, run: openLicenses },
        ...(isNarrow ? offBar() : []),
      ]}
    >
      <MoreIcon />
    </MenuButton>
  );
}
