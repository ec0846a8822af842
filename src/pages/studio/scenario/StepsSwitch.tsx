import { useMessages } from '../../messages';
import { useDraft } from '../drafts/draft';
import { useDraftSession } from '../exercise/draft-session';
import { applyEdits } from '../exercise/readiness';
import { studioMessages } from '../messages';
import { scenarioMessages } from './messages';
import { useAreFilesCurrent } from './use-files-current';

/** Goes from the steps to the lab's files, and back. */
export function StepsSwitch() {
  const t = useMessages(scenarioMessages);
  const { panels } = useMessages(studioMessages);
  const isExercise = useDraftSession(({ session }) => session !== null);
  const isBuilt = useDraft(({ files }) => 'lab.yaml' in files);
  const hasSteps = useDraft(({ steps }) => steps !== undefined) || isExercise;
  const showsSteps = useDraft(({ view }) => view === 'steps');
  const areFilesCurrent = useAreFilesCurrent();
  if (!hasSteps || (showsSteps && !(isExercise ? isBuilt : areFilesCurrent))) return null;

  const toggle = () => applyEdits() && useDraft.setState({ view: showsSteps ? 'files' : 'steps' });

  return (
    <button type="button" className="bar-button" onClick={toggle}>
      {showsSteps ? panels.files : t.backToSteps}
    </button>
  );
}
