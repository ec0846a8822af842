import { problemMessages } from '../../../classroom/live/messages';
import { useMessages } from '../../messages';
import { Banner } from '../../shared/ui/Banner';
import { useConnection } from './connection';
import { monitorMessages } from './messages';

export default function ConnectionBanner() {
  const [words, problems] = [useMessages(monitorMessages), useMessages(problemMessages)];
  const problem = useConnection(
    ({ problem, syncProblem, view }) => problem ?? (view?.isStorageFailing ? 'storage' : syncProblem),
  );
  if (!problem) return null;
  return (
    <Banner isWarning>
      {problems[problem]} {problem === 'credential' ? words.openLink : words.catchesUp}
    </Banner>
  );
}
