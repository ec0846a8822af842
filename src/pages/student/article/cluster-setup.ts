import { getMessages } from '../../messages';
import { engine } from '../../shared/state/engine';
import { prepareWorld } from '../../shared/state/entry';
import { useTab } from '../../shared/state/saving';
import { sessionActions, useSession } from '../../shared/state/session';
import { worldOfFigure, worldOfQuestion } from '../course/scenario-worker';
import { takeEarlierWorld } from './earlier-claim';
import { articleMessages } from './messages';
import { orderOf, type TypingRequest } from './typing-request';

/** Resolves once a world is in place, or another tab turns out to have the machines. */
export function whenSettled(): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      if (useSession.getState().entering && useTab.getState() === 'active') return;

      for (const stop of stops) stop();
      resolve();
    };
    const stops = [useSession.subscribe(check), useTab.subscribe(check)];
    check();
  });
}

/** Opens another cluster, and tells the reader if a lab had to make way. */
async function enterCluster(open: () => Promise<unknown>): Promise<void> {
  const left = useSession.getState().view;
  await prepareWorld(async () => {
    if (left.policy.phase === 'locked') await (await import('../classroom/sittings/ask')).askSitting('closeLab');
    await open();
  });

  await whenSettled();
  if (left.labId !== null && left.hasWork) sessionActions.showBriefNotice(() => getMessages(articleMessages).labSaved);
}

/**
 * Does the slow part of a set-up, which changes nothing yet. Resolves to the step that opens the cluster, or to null if it was
 * cancelled. With `startsOver`, a question's or figure's cluster begins again.
 */
export async function prepareCluster(
  request: TypingRequest,
  startsOver: boolean,
): Promise<(() => Promise<void>) | null> {
  const { chapter, after, question, moment } = request;
  const order = orderOf(request);
  const kept = useSession.getState().view.clusters.find(({ source }) => source === order.source);
  if (question && kept && !startsOver) return () => enterCluster(() => engine().ask('cluster.switch', { id: kept.id }));

  const situation = moment ? worldOfFigure(moment) : question && worldOfQuestion(question, after);
  if (situation) {
    const world = await situation;
    return world && (() => enterCluster(() => engine().ask('figure.open', { ...order, resumes: startsOver, world })));
  }

  if (!kept) await engine().ask('chapter.prepare', { chapter: after });
  return () =>
    enterCluster(() =>
      engine().ask('chapter.open', { ...order, chapter: after, earlierWorld: takeEarlierWorld(chapter) }),
    );
}
