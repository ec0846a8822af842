import type { PublicView } from '../../../../engine/view';
import { useSettings } from '../../../shared/state/settings';
import { captionOf, narrate } from '../statements/narration';

interface NarrationProps {
  readonly view: PublicView;
  /** The panel shows elsewhere why something has failed, so the diagnosis is left out. */
  readonly hasCause?: boolean;
  readonly isUnderHeadline: boolean;
}

/** One sentence about what the cluster is doing. It has no running number, so a screen reader says it only once. */
export function Narration({ view, hasCause, isUnderHeadline }: NarrationProps) {
  const language = useSettings((settings) => settings.language);
  const lines = (isUnderHeadline ? captionOf : narrate)(view, language, hasCause);
  if (view.clients.length === 0 && !Object.values(view.machines).some(({ site }) => site)) return null;
  return (
    <p
      className={`stage-narration tone-${lines[0]?.tone ?? 'plain'}`}
      aria-live="polite"
      title={lines.map(({ text }) => text).join('\n')}
    >
      {lines[0]?.text}
    </p>
  );
}
