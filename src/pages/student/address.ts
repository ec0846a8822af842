import type { StartAnswer } from '../../engine/protocol';
import { usePresenting } from '../class/student/presenting';
import { act } from '../shared/state/actions';
import { chooseMode } from '../shared/state/lab-modes';
import { useSession } from '../shared/state/session';
import { cameWithoutTarget, rememberPage, seemsNew } from './arrival';
import { EXTRAS, openExtra } from './dock/extras';
import { showLab } from './dock/presets';
import { navigate, pageOf, usePage } from './pages';

/** Follows the URL that the page was loaded with, and from then on remembers the page for the next visit. */
export async function followFirstAddress({ outcome }: StartAnswer): Promise<void> {
  const hasUnexpectedWork = seemsNew && cameWithoutTarget && outcome !== 'fresh';
  if (hasUnexpectedWork && usePage.getState().page === 'home') {
    history.replaceState(null, '', location.pathname + location.search);
    usePage.setState({ page: null });
  }
  rememberPage(usePage.getState().page);
  usePage.subscribe(({ page }) => rememberPage(page));
  await followAddress();
}

/** Follows a URL fragment that was changed in an open tab. When the page loads, the engine opens `#lab=ID` itself. */
export async function followChangedAddress(): Promise<void> {
  usePage.setState({ page: pageOf(location.hash) });
  const lab = new URLSearchParams(location.hash.slice(1)).get('lab');
  if (lab && lab !== useSession.getState().view.lab?.id) act.openLab(lab);
  await followAddress();
}

/** Opens what the URL fragment names: a panel, a prepared cluster, an imported lab, an LMS session, a lecture or a run. */
async function followAddress(): Promise<void> {
  const address = new URLSearchParams(location.hash.slice(1));
  const lab = address.get('lab');
  if (lab) chooseMode(lab, address.get('mode'));
  if (address.has('lab')) showLab();
  if (address.has('present')) usePresenting.setState(true);
  for (const name of Object.keys(EXTRAS)) if (address.has(name)) openExtra(name);
  const cluster = address.get('cluster');
  if (cluster) await (await import('./practice/open-cluster')).openCluster(cluster);
  if (address.has('labzip') || address.has('laburl')) await (await import('./lab/import-lab')).openAddress(address);
  const student = address.get('student');
  if (student) (await import('../class/student/name')).useName.setState({ name: student });
  if (student && address.has('lab')) await (await import('../class/student/learner')).nameLearner(student);
  if (address.has('lms')) await (await import('../class/student/lms-link')).joinLms();
  const lecture = address.get('follow');
  if (lecture) await (await import('../class/student/following')).follow(lecture);
  const run = address.get('run');
  if (run) await (await import('./timeline/share')).openSharedRun(run);
}

/** Removes `#lab=ID` once the user leaves that lab. Otherwise a reload would return to it, and its link would do nothing. */
export function dropStaleLabAddress(): void {
  useSession.subscribe(({ view }, previous) => {
    const left = previous.view.lab?.id;
    if (left !== view.lab?.id && location.hash.replace(/&mode=\w+$/, '') === `#lab=${left}`)
      history.replaceState(null, '', location.pathname + location.search);
  });
}

/** A link to the current fragment causes no `hashchange`, although its panel may have been closed or hidden since. */
export function followRepeatedLink({ target, defaultPrevented }: MouseEvent): void {
  const href = target instanceof Element ? target.closest('a')?.getAttribute('href') : null;
  if (href && href === location.hash && !defaultPrevented) navigate(href);
}
