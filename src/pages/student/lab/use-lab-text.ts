import { useEffect, useState } from 'react';
import type { LabView } from '../../../engine/views/view';
import { parseSections, type Section } from '../../shared/markdown/blocks';
import { engine } from '../../shared/state/engine';
import { useSettings } from '../../shared/state/settings';
import { useMode } from './Mode';

/** The lab's text in the chosen mode and language. Null while it loads. */
export function useLabText(view: LabView): readonly Section[] | null {
  const { id: lab, seed } = view;
  const mode = useMode(view);
  const language = useSettings((settings) => settings.language);
  const [loaded, setLoaded] = useState<{ key: string; sections: readonly Section[] } | null>(null);
  const key = `${lab} ${seed} ${language} ${mode}`;
  useEffect(() => {
    let wanted = true;
    engine()
      .ask('lab.text', { language, lab, mode })
      .then((text) => wanted && setLoaded({ key, sections: parseSections(text) }));
    return () => {
      wanted = false;
    };
  }, [key, language, lab, mode]);
  return loaded?.key === key ? loaded.sections : null;
}
