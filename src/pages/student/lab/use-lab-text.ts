import { useEffect, useState } from 'react';
import type { LabView } from '../../../engine/view';
import type { LabMode } from '../../../lab/grading/display';
import type { Language } from '../../../text/translated';
import type { Section } from '../../shared/markdown/blocks';
import { engine } from '../../shared/state/engine';
import { afterFirstScreen } from '../../shared/state/first-screen';
import { useSettings } from '../../shared/state/settings';
import { builtTexts, fetchBuiltText } from './built-text';
import { useMode } from './Mode';

/** The lab's text in the chosen mode and language. Null while it loads. */
export function useLabText(view: LabView): readonly Section[] | null {
  const { id: lab, seed } = view;
  const mode = useMode(view);
  const language = useSettings((settings) => settings.language);
  const [loaded, setLoaded] = useState<{ key: string; sections: readonly Section[] } | null>(null);
  const key = `${lab} ${seed} ${language} ${mode}`;
  const atHand = (mode === 'guided' && builtTexts.get(lab)?.[language]) || null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: `atHand` only saves a second render
  useEffect(() => {
    let wanted = true;
    void loadText(lab, language, mode, () => wanted).then((sections) => {
      if (wanted && sections !== atHand) setLoaded({ key, sections });
    });
    return () => {
      wanted = false;
    };
  }, [key, language, lab, mode]);
  return loaded?.key === key ? loaded.sections : atHand;
}

async function loadText(lab: string, language: Language, mode: LabMode, isShown: () => boolean) {
  const ask = () => engine().ask('lab.text', { language, lab, mode });
  const built = mode === 'guided' ? (await fetchBuiltText(lab))?.[language] : undefined;
  if (built) {
    // The engine must still learn what the student sees, since that decides how the attempt counts.
    void afterFirstScreen.then(() => (isShown() ? ask() : null));
    return built;
  }
  if (!isShown()) return [];
  const [text, { parseSections }] = await Promise.all([ask(), import('../../shared/markdown/blocks')]);
  return parseSections(text);
}
