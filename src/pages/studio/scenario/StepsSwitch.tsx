import { useMessages } from '../../messages';
import { useDraft } from '../drafts/draft';
import { studioMessages } from '../messages';
import { scenarioMessages } from './messages';
import { useAreFilesCurrent } from './use-files-current';

/** Goes from the steps to the lab's files, and back. */
export function StepsSwitch() {
  const t = useMessages(scenarioMessages);
  const { panels } = useMessages(studioMessages);
  const hasSteps = useDraft(({ steps }) => steps !== undefined);
  const showsSteps = useDraft(({ view }) => view === 'steps');
  const areFilesCurrent = useAreFilesCurrent();
  if (!hasSteps || (showsSteps && !areFilesCurrent)) return null;

  const toggle = () => useDraft.setState({ view: showsSteps ? 'files' : 'steps' });

  return (
    <button type="button" className="bar-button" onClick={toggle}>
      {showsSteps ? panels.files : t.backToSteps}
    </button>
  );
}
