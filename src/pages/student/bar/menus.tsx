import { useMessages } from '../../messages';
import { languageMessages } from '../../shared/language-messages';
import { type Theme, useSettings } from '../../shared/state/settings';
import { ThemeIcon } from '../../shared/ui/icons';
import { MenuButton } from '../../shared/ui/MenuButton';

const THEMES: readonly Theme[] = ['system', 'light', 'dark'];

export function LanguageMenu() {
  const t = useMessages().settings;
  const { language, set } = useSettings();
  return (
    <MenuButton
      label={`${t.language}: ${languageMessages[language].short}`}
      title={t.language}
      items={() =>
        (['ko', 'en'] as const).map((each) => ({
          label: languageMessages[each].name,
          checked: each === language,
          run: () => set({ language: each }),
        }))
      }
    >
      {languageMessages[language].short}
    </MenuButton>
  );
}

export function ThemeMenu() {
  const t = useMessages().settings;
  const { theme, set } = useSettings();
  const items = () =>
    THEMES.map((name) => ({ label: t[name], checked: name === theme, run: () => set({ theme: name }) }));
  return (
    <MenuButton label={t.theme} title={t.theme} items={items}>
      <ThemeIcon />
    </MenuButton>
  );
}
