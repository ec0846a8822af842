import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { sentenceOf } from '../topology/sentence';

/** Tells of danger to data while the picture, which otherwise does, is out of sight. */
export function DangerBanner() {
  const language = useSettings((settings) => settings.language);
  const danger = useSession(({ view }) => {
    const { tone, title } = sentenceOf(view, language);
    return tone === 'danger' && title;
  });
  if (!danger) return null;

  return (
    <p className="status-danger" role="alert">
      {danger}
    </p>
  );
}
