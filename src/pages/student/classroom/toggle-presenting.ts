import type { Translated } from '../../../text/translated';
import { showWorkspace, usePage } from '../pages';
import { usePresenting } from './presenting';

export const PRESENTER_MODE: Translated = { en: 'Presenter mode', ko: '발표 모드' };

/** An open chapter stays in the address, and becomes slides. */
export function togglePresenting(): void {
  if (usePage.getState().page !== 'course') showWorkspace();
  usePresenting.setState((on) => !on);
}
