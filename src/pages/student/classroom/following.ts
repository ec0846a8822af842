import { create } from 'zustand';
import { codesIn } from '../../../engine/class/code-text';
import type { Scene } from '../../../engine/class/lecture';
import type { Refusal } from '../../../engine/class/refusal';
import type { ReplayDifference } from '../../../engine/protocol';
import { act, showError } from '../../shared/state/actions';
import { onActivityEnd } from '../../shared/state/activity';
import { prepareWorld } from '../../shared/state/entry';
import { isOpen } from '../dock/panels';
import { askClass } from './ask';

interface Following {
  readonly scenes: readonly Scene[] | null;
  /** How many scenes have been shown. */
  readonly at: number;
  /** The student whose cluster this is a copy of. Null for a lecture. */
  readonly student: string | null;
  readonly playing: boolean;
  readonly refused: Refusal | null;
  readonly difference?: ReplayDifference;
}

const NOBODY: Following = { scenes: null, at: 0, student: null, playing: false, refused: null, difference: undefined };

export const useFollowing = create<Following>()(() => NOBODY);

// A lecture opens its own lab, so it ends with its panel instead.
onActivityEnd(() => !isOpen('follow') && useFollowing.setState(NOBODY));

/** Anybody can write a link, but only a page of this site can make such an address. It lasts for a short time. */
async function confirmedEndAt(url: string | null): Promise<Blob | undefined> {
  if (!url?.startsWith(`blob:${location.origin}/`)) return undefined;

  return fetch(url)
    .then((response) => response.blob())
    .catch(() => undefined);
}

/** Follows the lecture in a link, a file's text or a code. A student's run is continued from its end at once. */
export async function follow(
  text: string,
  student: string | null = null,
  confirmed: string | null = null,
): Promise<void> {
  useFollowing.setState({ ...NOBODY, student, playing: true });
  const answer = await askClass('follow', codesIn(text)[0] ?? '', await confirmedEndAt(confirmed)).catch(
    (error: Error) => ({
      refused: { reason: 'crash', about: error.message } as const,
    }),
  );
  const at = student !== null && 'scenes' in answer ? answer.scenes.length : null;
  if (at !== null) await prepareWorld(() => askClass('takeOver', at)).catch(showError);
  useFollowing.setState({ ...NOBODY, ...answer, student, at: at ?? 0 });
  if (at === null) goToStep(0);
}

export function goToStep(at: number): void {
  const { scenes } = useFollowing.getState();
  if (!scenes || at < 0 || at > scenes.length) return;
  useFollowing.setState({ at });
  void askClass('show', at).catch(showError);
}

export function stopFollowing(): void {
  useFollowing.setState(NOBODY);
  act.watchTrial(null);
  if (location.hash.includes('follow=')) history.replaceState(null, '', location.pathname + location.search);
}
