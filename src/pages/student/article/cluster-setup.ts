import type { SandboxContents } from '../../../engine/protocol';
import type { World } from '../../../world/world';
import { getMessages } from '../../messages';
import { engine } from '../../shared/state/engine';
import { prepareWorld } from '../../shared/state/entry';
import { useTab } from '../../shared/state/saving';
import { sessionActions, useSession } from '../../shared/state/session';
import { worldOfFigure, worldOfQuestion } from '../course/scenario-worker';
import { noteInEntry } from '../history-entry';
import { articleMessages } from './messages';
import { forgetOwnSandbox } from './own-sandbox';
import { holdsOwnWork } from './sandbox-choice';
import { type Claim, claimSandbox, sandboxClaim } from './sandbox-owner';
import { type TypingRequest, wantedBy } from './typing-request';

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

/** Runs a change of the sandbox, and tells the reader if a lab had to make way. */
async function enterSandbox<Result>(change: () => Promise<Result>): Promise<Result> {
  const left = useSession.getState().view;
  const result = await prepareWorld(async () => {
    if (left.policy.phase === 'locked') await (await import('../classroom/sittings/ask')).askSitting('closeLab');
    return change();
  });

  await whenSettled();
  if (left.labId !== null && left.hasWork) sessionActions.showNotice(getMessages(articleMessages).labSaved);
  return result;
}

/** Goes on in the sandbox as it is. From a chapter's command on, it takes that chapter's commands. */
export async function resumeSandbox(request: TypingRequest, sandbox: SandboxContents): Promise<void> {
  const { chapter, part } = wantedBy(request);
  const claim = sandboxClaim(sandbox.world);
  if (!sandbox.isOpen) await enterSandbox(() => engine().ask('sandbox.resume', null));

  const isChapters = claim?.chapter === chapter && claim.part === undefined;
  const hasAside = claim?.chapter === chapter && claim.aside !== undefined;
  // A figure's cluster must not take the place of the sandbox that it has put aside.
  const isOwnWork = holdsOwnWork(claim, sandbox) || !claim?.aside?.isOwnWork;
  if (part === undefined && !isChapters && !hasAside) claimSandbox({ chapter, isOwnWork });
  else if (claim) claimSandbox(claim);
}

async function openPart(request: TypingRequest, world: World, sandbox: SandboxContents): Promise<void> {
  const t = getMessages(articleMessages);
  const { chapter, part } = wantedBy(request);
  const claim = claimWithin(chapter, sandbox);
  const mark = await enterSandbox(() => engine().ask('figure.open', { world }));

  const putsAside = claim !== null && claim.part === undefined && sandbox.hasWork && mark !== null;
  claimSandbox({ chapter, part, aside: putsAside ? { mark, isOwnWork: claim.isOwnWork } : claim?.aside });
  noteInEntry({ situation: request });

  if (putsAside) sessionActions.showNotice(t.putAside);
  else if (sandbox.hasWork) sessionActions.showNotice(t.replaced);
}

async function openChapter({ chapter, after }: TypingRequest, sandbox: SandboxContents): Promise<void> {
  const t = getMessages(articleMessages);
  const aside = claimWithin(chapter, sandbox)?.aside;

  const isBack = await enterSandbox(async () => {
    if (aside && (await engine().ask('sandbox.bringBack', { mark: aside.mark }))) return true;

    await engine().ask('chapter.open', { chapter: after });
    return false;
  });
  claimSandbox({ chapter, isOwnWork: isBack && aside?.isOwnWork });
  if (isBack && aside) forgetOwnSandbox(aside.mark);

  if (isBack) sessionActions.showNotice(t.broughtBack);
  else if (sandbox.hasWork) sessionActions.showNotice(t.replaced);
}

function claimWithin(chapter: string, sandbox: SandboxContents): Claim | null {
  const claim = sandboxClaim(sandbox.world);
  return claim?.chapter === chapter ? claim : null;
}

/**
 * Does the slow part of a set-up, which changes nothing yet. Resolves to the step that replaces the sandbox, or to null if it
 * was cancelled.
 */
export async function prepareCluster(
  request: TypingRequest,
  sandbox: SandboxContents,
): Promise<(() => Promise<void>) | null> {
  const { after, question, moment } = request;
  const situation = moment ? worldOfFigure(moment) : question && worldOfQuestion(question, after);

  if (situation) {
    const world = await situation;
    return world && (() => openPart(request, world, sandbox));
  }

  await engine().ask('chapter.prepare', { chapter: after });
  return () => openChapter(request, sandbox);
}
