import { useEffect, useState } from 'react';
import type { Language } from '../../../engine/ports';
import { useMessages } from '../../messages';
import Markdown from '../../shared/markdown/Markdown';
import { engine } from '../../shared/state/engine';
import { useSettings } from '../../shared/state/settings';

export function LabText({ lab }: { lab: string }) {
  const t = useMessages().lab;
  const language = useSettings((settings) => settings.language);
  const text = useLabText(lab, language);
  if (text === null) return <p className="empty">{t.loading}</p>;
  return <Markdown text={text} />;
}

function useLabText(lab: string, language: Language): string | null {
  const [loaded, setLoaded] = useState<{ key: string; text: string } | null>(null);
  const key = `${lab} ${language}`;
  useEffect(() => {
    let wanted = true;
    engine()
      .ask('lab.text', { language })
      .then((text) => wanted && setLoaded({ key, text }));
    return () => {
      wanted = false;
    };
  }, [key, language]);
  return loaded?.key === key ? loaded.text : null;
}
