import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import type { Language } from '../../../text/translated';

export type Theme = 'system' | 'light' | 'dark';

export interface Settings {
  language: Language;
  theme: Theme;
  /** Terminal font size in CSS pixels. */
  fontSize: number;
  /** Announces terminal output to screen readers. */
  screenReader: boolean;
  /** Keeps the buttons of commands that the student has practised. */
  typingHelp?: boolean;
  /** Whether the topology shows everything, instead of what the lesson is about. */
  hasDetails?: boolean;
  /** The open panels and the dragged dividers: see student/dock/stored-layout.ts. */
  layout?: unknown;
  set(change: Partial<Omit<Settings, 'set'>>): void;
}

/** Only even sizes are offered: a cell is half as wide as the font size, and whole pixels keep glyphs sharp. */
export const FONT_SIZE_MIN = 10;
export const FONT_SIZE_MAX = 24;
export const FONT_SIZE_STEP = 2;

/** User preferences, persisted in localStorage. */
export const useSettings = create<Settings>()(
  persist(
    (set) => ({
      // index.html has already set this from the browser's preferred language.
      language: document.documentElement.lang === 'ko' ? 'ko' : 'en',
      theme: 'system',
      fontSize: 14,
      screenReader: false,
      set: (change) => set(change),
    }),
    {
      name: 'quorate.settings',
      version: 1,
      partialize: ({ set: _set, ...stored }) => stored,
    },
  ),
);

const darkScheme = matchMedia('(prefers-color-scheme: dark)');

function isDark(theme: Theme): boolean {
  return theme === 'dark' || (theme === 'system' && darkScheme.matches);
}

/** Keeps the document's theme and language attributes in sync with the settings. */
export function applySettings(): void {
  const apply = () => {
    const { theme, language } = useSettings.getState();
    document.documentElement.dataset.theme = isDark(theme) ? 'dark' : 'light';
    document.documentElement.lang = language;
  };
  apply();
  useSettings.subscribe(apply);
  darkScheme.addEventListener('change', apply);
}
