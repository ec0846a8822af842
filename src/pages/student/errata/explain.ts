import { isErratum } from '../../../course/errata/erratum';
import { entryOf } from '../../../kernel/records';
import type { Failure } from '../../../shell/tty';
import { showError } from '../../shared/state/actions';
import { onActivityEnd } from '../../shared/state/activity';
import { engine } from '../../shared/state/engine';
import { closeErratum, useErratum } from '../../shared/state/erratum';
import { useLabModes } from '../../shared/state/lab-modes';
import { useSession } from '../../shared/state/session';
import { addedErrata } from './added-errata';

/** Counts what outdates an answer that is still on its way. */
let turn = 0;

function withdraw(): void {
  turn++;
  closeErratum();
}

engine().listen((notice) => {
  if (notice.kind === 'terminal.closed' && notice.why === 'replaced') withdraw();
});
onActivityEnd(withdraw);
useLabModes.subscribe(withdraw);

/** Shows the note for a failure. The previous note goes in any case, or it would seem to explain this one. */
export async function explainFailure(failure: Failure): Promise<void> {
  withdraw();
  const { lab } = useSession.getState().view;
  // The engine learns the mode only once the lab's text has been shown.
  const isChallenge = lab?.hasChallenge && entryOf(useLabModes.getState(), lab.id) === 'challenge';
  const asked = turn;
  const note = await engine().ask('erratum', { failure, added: addedErrata() }).catch(showError);
  if (note && asked === turn && !(isChallenge && isErratum(note))) useErratum.setState({ note });
}
