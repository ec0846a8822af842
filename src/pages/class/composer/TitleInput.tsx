import { TITLE_MAX } from '../../../course/syllabus/schema';
import type { Translated } from '../../../text/translated';
import { useSettings } from '../../shared/state/settings';

type Title = string | Translated | undefined;

/** Edits a title in the page's language, and keeps its translation if it has one. */
export function TitleInput({ label, title, change }: { label: string; title: Title; change: (title: Title) => void }) {
  const language = useSettings((settings) => settings.language);
  const shown = typeof title === 'object' ? title[language] : (title ?? '');
  const commit = (text: string) => {
    if (text === shown) return;
    if (text === '') change(undefined);
    else change(typeof title === 'object' ? { ...title, [language]: text } : text);
  };
  return (
    <input
      key={shown}
      className="composer-title"
      aria-label={label}
      placeholder={label}
      maxLength={TITLE_MAX}
      defaultValue={shown}
      onBlur={({ target }) => commit(target.value.trim())}
      onKeyDown={({ key, currentTarget, nativeEvent }) =>
        key === 'Enter' && !nativeEvent.isComposing && currentTarget.blur()
      }
    />
  );
}
