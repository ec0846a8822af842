import { useEffect, useEffectEvent, useState } from 'react';
import type { Command } from '../../../lab/format/text-notation';
import { expanded, parseSections } from '../../shared/markdown/blocks';
import { act, showError } from '../../shared/state/actions';
import { afterPaint } from '../../shared/state/after-paint';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { terminalOf } from '../../shared/terminals/pool';
import { placeIn } from '../lab/steps/place';
import { goToStep, useFollowing } from './following';
import { usePresentedStep, useRemotePlace } from './presenting';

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

/** Where the remote was, if that is in the text's open step, and else at that step's first command. */
function resumedAt(commands: readonly { step: number }[], open: number, left = -1): number {
  const first = commands.filter(({ step }) => step < open).length;
  const end = commands.filter(({ step }) => step <= open).length;
  return left >= first && left <= end ? left : first;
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

/** Calls `onEnd` when the command that is typed on `machine` is gone. One that Ctrl+C has dropped isn't over yet. */
export function useTypedCommand(machine: string | undefined, onEnd: (isOver: boolean) => void): void {
  const ended = useEffectEvent(onEnd);
  useEffect(() => {
    if (machine !== undefined) return terminalOf(machine).typist.watch((end) => ended(end !== 'dropped'));
  }, [machine]);
}

/** The steps for a remote's two keys: the lecture being followed, or else the lab text's commands, each typed and then run. */
export function useRemote() {
  const lab = useSession((session) => session.view.lab?.id);
  const { scenes, at: scene } = useFollowing();
  const [commands, setCommands] = useState<readonly PlacedCommand[]>([]);
  const [{ at, typed }, setPlace] = useState({ at: 0, typed: false });
  const command = commands[at];

  const moveTo = (place: number) => {
    useRemotePlace.setState({ lab, at: place });
    setPlace({ at: place, typed: false });
  };

  useEffect(() => {
    setPlace({ at: 0, typed: false });
    if (!lab) return setCommands([]);
    engine()
      .ask('lab.text', { language: useSettings.getState().language })
      .then((text) => {
        const all = commandsIn(text);
        const left = useRemotePlace.getState();
        const open = placeIn(lab).position?.open ?? -1;
        setCommands(all);
        setPlace({ at: resumedAt(all, open, left.lab === lab ? left.at : undefined), typed: false });
      }, showError);
  }, [lab]);

  // Starting over takes back what the commands did.
  useEffect(() =>
    useSession.subscribe(({ view }, before) => {
      if (view.labId === before.view.labId && before.view.hasWork && !view.hasWork) moveTo(0);
    }),
  );

  useTypedCommand(typed ? command?.machine : undefined, (isOver) => moveTo(isOver ? at + 1 : at));

  const next = () => {
    if (!command) return;
    if (typed) return terminalOf(command.machine).typist.enter();
    showInText(command);
    act.type(command.machine, command.text);
    setPlace({ at, typed: true });
  };
  const back = () => {
    if (typed && command) terminalOf(command.machine).typist.takeBack();
    moveTo(typed ? at : Math.max(0, at - 1));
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
