import { useEffect, useState } from 'react';
import type { LabView } from '../../../engine/views/view';
import type { LabMode } from '../../../lab/grading/display';
import { useMessages } from '../../messages';
import Markdown from '../../shared/markdown/Markdown';
import { engine } from '../../shared/state/engine';
import { useSettings } from '../../shared/state/settings';
import { AttemptNote, useMode } from './Mode';
import { labMessages } from './messages';

export function LabText({ lab }: { lab: LabView }) {
  const t = useMessages(labMessages);
  const mode = useMode(lab);
  const text = useLabText(lab, mode);
  if (text === null) return <p className="empty">{t.loading}</p>;
  return (
    <>
      {mode === 'challenge' && <AttemptNote lab={lab} />}
      <Markdown text={text} />
    </>
  );
}

function useLabText({ id: lab, seed }: LabView, mode: LabMode): string | null {
  const language = useSettings((settings) => settings.language);
  const [loaded, setLoaded] = useState<{ key: string; text: string } | null>(null);
  const key = `${lab} ${seed} ${language} ${mode}`;
  useEffect(() => {
    let wanted = true;
    engine()
      .ask('lab.text', { language, lab, mode })
      .then((text) => wanted && setLoaded({ key, text }));
    return () => {
      wanted = false;
    };
  }, [key, language, lab, mode]);
  return loaded?.key === key ? loaded.text : null;
}
