import { create } from 'zustand';
import { entryOf } from '../../../kernel/records';
import { respell } from '../../../programs/cluster/pcs/profile/respell';
import { act, mayLeaveMachines, showError } from '../../shared/state/actions';
import { useTab } from '../../shared/state/saving';
import { sessionActions, useSession } from '../../shared/state/session';
import { chosenTools } from '../../shared/state/tool-choice';
import { usePresenting } from '../classroom/presenting';
import { entryState, noteInEntry } from '../history-entry';
import { prepareCluster, whenSettled } from './cluster-setup';
import { sourceOf, type TypingRequest } from './typing-request';

type Pane =
  | { readonly state: 'closed' | 'open' }
  /** `installing`: it is too late to cancel. */
  | { readonly state: 'preparing' | 'installing'; readonly request: TypingRequest };

/** The pane beside the article. */
export const usePane = create<Pane>()(() => ({ state: 'closed' }));

const setPane = (pane: Pane) => usePane.setState(pane, true);

/** The latest step that opens a cluster. The next request has to see its outcome. */
let installation: Promise<unknown> = Promise.resolve();

const openSource = () => useSession.getState().view.cluster?.source;

function openPane(): void {
  setPane({ state: 'open' });
  noteInEntry({ hasTerminal: true });
}

export function closePane(): void {
  setPane({ state: 'closed' });
  noteInEntry({ hasTerminal: false });
}

/** After a reload, Back or Forward, shows the terminal again if it was open and still has the chapter's cluster. */
export function restorePane(chapter: string | undefined): () => void {
  let isWanted = entryState().hasTerminal === true;

  void whenSettled().then(() => {
    const isOwn = chapter !== undefined && openSource()?.startsWith(sourceOf({ chapter }));
    if (isWanted && isOwn && usePane.getState().state === 'closed') setPane({ state: 'open' });
  });

  return () => {
    isWanted = false;
    setPane({ state: 'closed' });
  };
}

function hasCluster(request: TypingRequest): boolean {
  const { entering, view } = useSession.getState();
  if (entering || !view.isOutsideLabs || request.moment) return false;

  // A lecturer sets it up from a slide.
  if (usePresenting.getState() && !request.question) return view.world === `after-${request.after}`;

  const hasTools = view.hasWork || request.question !== undefined || view.tools === (chosenTools() ?? 'course');
  return hasTools && openSource() === sourceOf(request);
}

/** Whether the reader has since closed the pane, left the chapter or asked for something else. */
function isSuperseded(request: TypingRequest): boolean {
  const pane = usePane.getState();
  return !('request' in pane) || pane.request !== request;
}

/** Resolves to the state that the pane goes on in. */
async function setUpCluster(request: TypingRequest, startsOver: boolean): Promise<'open' | 'closed'> {
  await installation;
  await whenSettled();
  if (isSuperseded(request)) return 'closed';

  if (useTab.getState() !== 'active') {
    // `OtherTab` then asks whether to work here.
    sessionActions.beginPreparing();
    return 'closed';
  }
  if (!startsOver && hasCluster(request)) return 'open';

  const install = await prepareCluster(request, startsOver);
  if (!install || isSuperseded(request) || !mayLeaveMachines()) return 'closed';

  setPane({ state: 'installing', request });
  const installed = install();
  installation = Promise.allSettled([installed]);
  await installed;
  return 'open';
}

/** Opens the terminal on the cluster that the request needs, and types the command without running it. */
export async function openTerminal(request: TypingRequest, startsOver = false): Promise<void> {
  const pane = usePane.getState();
  // The second half of a double click.
  if (pane.state === 'installing' && request.moment && sourceOf(pane.request) === sourceOf(request)) return;

  if (startsOver || !hasCluster(request)) {
    setPane({ state: 'preparing', request });

    const state = await setUpCluster(request, startsOver).catch(showError);
    if (isSuperseded(request)) return;
    if (state !== 'open') return setPane({ state: 'closed' });
  }

  if (request.question || request.moment) noteInEntry({ situation: request });

  // A lecturer's terminals are in the dock.
  if (usePresenting.getState()) closePane();
  else openPane();

  const { command, isLiteral } = request;
  const machine = machineFor(request);
  if (command === undefined) act.showTerminal(machine);
  else act.type(machine, isLiteral ? command : await respelled(command));
}

/** The reader may have removed the machine that was asked for. */
function machineFor({ machine }: TypingRequest): string {
  const { machines } = useSession.getState().view;
  if (machine !== undefined && entryOf(machines, machine)) return machine;

  return Object.values(machines).find(({ cluster, power }) => cluster && power === 'running')?.name ?? 'host';
}

/** The command works as it is written too, so a failed download needs no report. */
const respelled = (command: string) => respell(command, useSession.getState().view.tools).catch(() => command);

/** Sets up the open question's or figure's situation again, or else the start of the chapter. */
export async function startOver(): Promise<void> {
  const { situation } = entryState();
  if (situation && sourceOf(situation) === openSource()) await openTerminal(situation, true);
  else if (mayLeaveMachines()) await act.reset();
}
