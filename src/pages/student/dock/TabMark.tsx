import { entryOf } from '../../../kernel/records';
import { useMessages } from '../../messages';
import { useOwnView } from '../../shared/state/own-view';
import { StateMark } from '../../shared/ui/StateMark';

/** Marks the tab of a machine whose terminal can't be used. The picture tells its other states. */
export function TabMark({ machine }: { machine: string }) {
  const t = useMessages();
  const state = useOwnView((view) => {
    const found = entryOf(view.machines, machine);
    return found?.power === 'running' ? undefined : found?.state;
  });

  return state && <StateMark state={state} label={t.state[state]} />;
}
