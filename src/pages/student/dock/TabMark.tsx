import { entryOf } from '../../../kernel/records';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { StateMark } from '../../shared/ui/StateMark';

/** Marks the tab of a machine whose terminal can't be used. The picture tells its other states. */
export function TabMark({ machine }: { machine: string }) {
  const t = useMessages();
  const state = useSession(({ view }) => {
    const found = entryOf(view.machines, machine);
    return found?.power === 'running' ? undefined : found?.state;
  });

  return state && <StateMark state={state} label={t.state[state]} />;
}
