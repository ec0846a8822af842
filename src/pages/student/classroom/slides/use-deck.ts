import { useEffect, useMemo, useState } from 'react';
import { loadChapter } from '../../../../course/chapters';
import type { Chapter } from '../../../../course/schema';
import { respell } from '../../../../programs/cluster/pcs/profile/respell';
import { useMessages } from '../../../messages';
import { act, showError } from '../../../shared/state/actions';
import { useSession } from '../../../shared/state/session';
import { useSettings } from '../../../shared/state/settings';
import { terminalOf } from '../../../shared/terminals/pool';
import { courseMessages } from '../../course/messages';
import { useRoute } from '../../course/route';
import { useIsOpen } from '../../dock/panels';
import { useTypedCommand } from '../remote';
import { slidesOf } from './chapter-slides';

/** The chapter in the course panel, once it has loaded. */
function useOpenChapter() {
  const { route } = useRoute();
  const isShown = useIsOpen('course');
  const entry = isShown && typeof route === 'object' ? route : null;
  const [loaded, setLoaded] = useState<{ id: string; chapter: Chapter }>();
  useEffect(() => {
    if (entry) loadChapter(entry.id).then((chapter) => setLoaded({ id: entry.id, chapter }), showError);
  }, [entry]);
  return entry && loaded?.id === entry.id ? { entry, chapter: loaded.chapter } : null;
}

/** What the remote has done on the present slide. */
type Progress = 'shown' | 'typed' | 'done';

/** What the remote does on a slide before it goes on. */
const FIRST_ACTIONS = {
  setup: 'setUp',
  command: 'type',
  figure: 'play',
  prose: undefined,
  diagram: undefined,
} as const;

/** The slides of the open chapter, and the steps for a remote's two keys. Null if no chapter is open. */
export function useDeck() {
  const { entry, chapter } = useOpenChapter() ?? {};
  const titles = useMessages(courseMessages);
  const language = useSettings((settings) => settings.language);
  const isPreparing = useSession((session) => session.preparing);
  const slides = useMemo(() => (chapter ? slidesOf(chapter, language, titles) : []), [chapter, language, titles]);
  const [place, setPlace] = useState<{ id?: string; at: number; progress: Progress }>({ at: 0, progress: 'shown' });
  const { at: wanted, progress } = place.id === entry?.id ? place : { at: 0, progress: 'shown' as const };
  const at = Math.min(wanted, slides.length - 1);
  const go = (to: number, now: Progress) => setPlace({ id: entry?.id, at: to, progress: now });
  const slide = slides[at];
  const typedOn = slide?.kind === 'command' && progress === 'typed' ? slide.machine : undefined;
  useTypedCommand(typedOn, (isOver) => go(at, isOver ? 'done' : 'shown'));
  if (!entry || !chapter || !slide) return null;

  const enter = async (to: number) => {
    const next = slides[to];
    if (!next) return;
    if (next.kind !== 'command') return go(to, 'shown');
    const { machine, text, isLiteral } = next;
    // The command works as it is written too, so a failed download needs no report.
    const command = isLiteral ? text : await respell(text, useSession.getState().view.tools).catch(() => text);
    act.type(machine, command);
    go(to, 'typed');
  };
  const forward = () => {
    if (isPreparing) return;
    if (typedOn) terminalOf(typedOn).typist.enter();
    else if (slide.kind === 'setup' && progress === 'shown') {
      void act.openChapter(chapter.after, entry.title);
      go(at, 'done');
    } else if (slide.kind === 'figure' && progress === 'shown') go(at, 'done');
    else void enter(slide.kind === 'command' && progress === 'shown' ? at : at + 1);
  };
  const back = () => {
    if (typedOn) terminalOf(typedOn).typist.takeBack();
    // Going over the set-up again must not reset the machines.
    go(Math.max(0, at - 1), slides[at - 1]?.kind === 'setup' ? 'done' : 'shown');
  };
  const first = FIRST_ACTIONS[slide.kind];
  const onward = at + 1 < slides.length ? 'next' : 'end';
  const does = typedOn ? 'run' : ((progress === 'shown' ? first : undefined) ?? onward);
  return {
    entry,
    slide,
    isDone: progress === 'done',
    at: at + 1,
    of: slides.length,
    does,
    next: forward,
    back,
  } as const;
}
