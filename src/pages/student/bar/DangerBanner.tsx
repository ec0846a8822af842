import { useOwnView } from '../../shared/state/own-view';
import { useSettings } from '../../shared/state/settings';
import { dataWarningOf } from '../topology/statements/sentence';

/** Tells of danger to data while the picture, which otherwise does, is out of sight. */
export function DangerBanner() {
  const language = useSettings((settings) => settings.language);
  const danger = useOwnView((view) => dataWarningOf(view, language));
  if (!danger) return null;

  return (
    <p className="status-danger" role="alert">
      {danger}
    </p>
  );
}
