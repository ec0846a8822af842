import type { FaultRequest, PowerAction, Requests } from '../../../engine/protocol';
import type { Speed } from '../../../engine/view';
import type { Translated } from '../../../text/translated';
import { getMessages } from '../../messages';
import type { MachineTerminal } from '../terminals/machine-terminal';
import { engine } from './engine';
import { prepareWorld, redoStep, undoStep } from './entry';
import { requestPrediction } from './predictions';
import { editorTexts } from './saving';
import { sessionActions, useSession } from './session';
import { useSettings } from './settings';
import { showError } from './show-error';
import { chosenTools } from './tool-choice';

export { showError };

/** Injects a fault immediately. Resolves to whether the engine accepted it. */
const inject = async (request: FaultRequest) => (await engine().ask('fault', request).catch(showError)) === null;

/** Injects a fault, or first opens the prediction form if the student has turned that on. */
async function fault(request: FaultRequest): Promise<'asked' | 'done' | 'refused'> {
  const { view } = useSession.getState();
  if (view.locked.includes('faults')) {
    sessionActions.showNotice(() => getMessages().app.faultsLocked);
    return 'refused';
  }
  if (requestPrediction(request, view)) return 'asked';
  return (await inject(request)) ? 'done' : 'refused';
}

/** Gives the lab or cluster that was just opened the tool set that the user has chosen, if any. */
export async function applyChosenTools(): Promise<void> {
  const tools = chosenTools();
  if (tools) await (await import('../tools/choice')).applyTools(tools);
}

/** The texts that the user has agreed to leave. One action may ask several times. */
let abandonedTexts: ReturnType<typeof editorTexts>;

/** Asks first if an editor has changed text, since it closes with its machine. */
export function mayLeaveMachines(): boolean {
  const texts = editorTexts();
  if (texts && texts !== abandonedTexts && !confirm(getMessages().terminal.leaveEditor)) return false;

  abandonedTexts = texts;
  return true;
}

const loadWorld = (request: () => Promise<unknown>): Promise<unknown> => prepareWorld(request).catch(showError);

/** The commands behind buttons, menus, shortcuts and the command palette. */
export const act = {
  fault,
  inject,
  async customers(running: boolean) {
    const problem = await engine().ask('customers', { running }).catch(showError);
    if (problem) sessionActions.showNotice(() => problem[useSettings.getState().language]);
  },
  power: (machine: string, action: PowerAction) => fault({ kind: 'power', machine, action }),
  speed: (speed: Speed) => void engine().ask('speed', { speed }).catch(showError),
  /** Pauses the clock, or resumes it at its previous speed. */
  togglePause: () => {
    const { speed } = useSession.getState().view.clock;
    if (speed !== 0) lastSpeed = speed;
    act.speed(speed === 0 ? lastSpeed : 0);
  },
  step: () => void engine().ask('step', null).catch(showError),
  undo: () => void undoStep().catch(showError),
  redo: () => void redoStep().catch(showError),
  reset: () => loadWorld(() => engine().ask('reset', null)),
  /** `student` names whose values the lab gets, if it has no saved work. */
  openLab: async (lab: string, student?: string) => {
    if (!mayLeaveMachines()) return;
    revealLab();
    await loadWorld(() => engine().ask('lab.open', { lab, student, avoidsCheckpoint: true }).then(applyChosenTools));
  },
  /** Opens a cluster that begins at the end of a chapter. */
  /** Opens a cluster that begins at the end of a chapter. By default it is named after that. */
  openChapter: (chapter: string, name?: Translated) => loadWorld(() => engine().ask('chapter.open', { chapter, name })),
  hint: (goal: string | null, step: number) => engine().ask('lab.hint', { goal, step }),
  /** Plays a scenario of the stress test in the topology panel. */
  watchScenario: (params: Requests['stress.watch']['params']) => {
    revealTopology();
    void engine().ask('stress.watch', params).catch(showError);
  },
  /** Plays an exam trial in the topology panel. Null returns to the live cluster. */
  watchTrial: (trial: string | null) => {
    if (trial !== null) revealTopology();
    void engine().ask('lab.watch', { trial }).catch(showError);
  },
  /** Types text into a machine's terminal without running it. */
  type: (machine: string, text: string) => {
    showTerminal(machine);
    if (useSession.getState().view.playback?.isDebugging) sessionActions.queueForCopy(text);
    else terminalOf?.(machine).type(text);
  },
  showTerminal: (machine: string) => showTerminal(machine),
  showTopology: () => revealTopology(),
  /** Opens the target of a link to a lab or into the course beside the running lab. */
  lookUp: (link: string) => revealReference(link),
  /** Brings the lab panel to the front, unless the user has opened another one. */
  returnToLab: () => revealLab(true),
  /** Opens the placement explanation of a resource beside the topology. */
  explain: (resource: string) => {
    revealTopology();
    sessionActions.select({ kind: 'resource', resource });
  },
  /**
   * Explains the selected resource, or else the first stopped one, or else the first one, and focuses the explanation.
   */
  explainNext: () => {
    const { selection, view } = useSession.getState();
    const list = Object.values(view.resources);
    const next = list.find(({ idle }) => idle !== null && idle !== 'disabled') ?? list[0];
    const resource = selection?.kind === 'resource' ? selection.resource : next?.id;
    if (resource === undefined) return;
    act.explain(resource);
    focusWhenPresent('.why-body');
  },
};

let lastSpeed: Speed = 1;

/** Registered by the pool of terminals, so that a text can be shown before xterm has loaded. */
let terminalOf: ((machine: string) => MachineTerminal) | undefined;

export function provideTerminals(provide: typeof terminalOf): void {
  terminalOf = provide;
}

/** Registered by the layout: brings a machine's terminal panel to the front. */
let revealTerminal: (machine: string) => void = () => {};

export function onShowTerminal(reveal: (machine: string) => void): void {
  revealTerminal = reveal;
}

/** Registered by the layout: brings the topology panel to the front. */
let revealTopology: () => void = () => {};

export function onShowTopology(reveal: () => void): void {
  revealTopology = reveal;
}

/** Registered by the layout: brings the lab panel to the front, and closes the optional panels. */
let revealLab: (unlessOthersOpen?: boolean) => void = () => {};

export function onShowLab(reveal: typeof revealLab): void {
  revealLab = reveal;
}

/** Registered by the student's page. */
let revealReference: (link: string) => void = () => {};

export function onLookUp(reveal: typeof revealReference): void {
  revealReference = reveal;
}

/** How long to wait for a lazily loaded panel before giving up on focusing it. */
const FOCUS_TIMEOUT_MS = 2_000;

function focusWhenPresent(selector: string, until = performance.now() + FOCUS_TIMEOUT_MS): void {
  const element = document.querySelector<HTMLElement>(selector);
  if (element) element.focus();
  else if (performance.now() < until) requestAnimationFrame(() => focusWhenPresent(selector, until));
}

function showTerminal(machine: string): void {
  revealTerminal(machine);
  sessionActions.activateMachine(machine);
  // The panel attaches the terminal in an effect, so focus it one frame later.
  requestAnimationFrame(() => terminalOf?.(machine).focus());
}
