import { useEffect, useEffectEvent, useState } from 'react';
import type { Command } from '../../../lab/format/text-notation';
import { expanded, parseSections } from '../../shared/markdown/blocks';
import { act, showError } from '../../shared/state/actions';
import { afterPaint } from '../../shared/state/after-paint';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { terminalOf } from '../../shared/terminals/pool';
import { goToStep, useFollowing } from './following';
import { usePresentedStep } from './presenting';

/** A command, and the index of its step. It is -1 in the text before the first step. */
type PlacedCommand = Command & { readonly step: number };

function commandsIn(text: string): PlacedCommand[] {
  const sections = parseSections(text);
  const steps = sections.filter(({ title }) => title !== undefined);
  return sections.flatMap((section) =>
    section.blocks
      .flatMap(expanded)
      .flatMap((block) => (block.kind === 'command' ? block.commands : []))
      .map((command) => ({ ...command, step: steps.indexOf(section) })),
  );
}

/** A command that a question or a task still holds back stays hidden, for the lecturer to reveal. */
function showInText({ step, text }: PlacedCommand): void {
  usePresentedStep.setState({ step });
  afterPaint(() => {
    const lines = document.querySelectorAll('#lab-text .command:not(.hints *, [hidden] *) code');
    const line = [...lines].find(({ textContent }) => textContent === text);
    line?.closest('details')?.setAttribute('open', '');
    line?.scrollIntoView({ block: 'center' });
  });
}

/** Keys that move to the end of the line and delete it. */
export const CLEAR_LINE = '\x05\x15';

/** Calls `onEnter` when a typed command is run on `machine`. The lecturer may press Enter on the keyboard instead of the remote. */
export function useEnter(machine: string | undefined, onEnter: () => void): void {
  const entered = useEffectEvent(onEnter);
  useEffect(() => {
    if (machine === undefined) return;
    const listener = terminalOf(machine).xterm.onData((data) => data === '\r' && entered());
    return () => listener.dispose();
  }, [machine]);
}

/** The steps for a remote's two keys: the lecture being followed, or else the lab text's commands, each typed and then run. */
export function useRemote() {
  const lab = useSession((session) => session.view.lab?.id);
  const { scenes, at: scene } = useFollowing();
  const [commands, setCommands] = useState<readonly PlacedCommand[]>([]);
  const [{ at, typed }, setPlace] = useState({ at: 0, typed: false });
  const command = commands[at];

  useEffect(() => {
    setPlace({ at: 0, typed: false });
    if (!lab) return setCommands([]);
    engine()
      .ask('lab.text', { language: useSettings.getState().language })
      .then((text) => setCommands(commandsIn(text)), showError);
  }, [lab]);

  useEnter(typed ? command?.machine : undefined, () => setPlace({ at: at + 1, typed: false }));

  const next = () => {
    if (!command) return;
    if (typed) return terminalOf(command.machine).xterm.input('\r');
    showInText(command);
    act.type(command.machine, command.text, { mayRun: true });
    setPlace({ at, typed: true });
  };
  const back = () => {
    if (typed && command) terminalOf(command.machine).press(CLEAR_LINE);
    setPlace({ at: typed ? at : Math.max(0, at - 1), typed: false });
  };
  if (scenes) {
    const does = scene < scenes.length ? 'next' : 'end';
    return {
      at: scene,
      of: scenes.length,
      does,
      next: () => goToStep(scene + 1),
      back: () => goToStep(scene - 1),
    } as const;
  }
  return {
    at: at + Number(typed),
    of: commands.length,
    does: typed ? 'run' : command ? 'type' : 'end',
    next,
    back,
  } as const;
}
