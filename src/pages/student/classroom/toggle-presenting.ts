import { showWorkspace, usePage } from '../pages';
import { usePresenting } from './presenting';

/** An open chapter stays in the address, and becomes slides. */
export function togglePresenting(): void {
  if (usePage.getState().page !== 'course') showWorkspace();
  usePresenting.setState((on) => !on);
}
