import { editionNamed } from '../../course/editions';
import { partNamed } from '../../engine/steps/whereabouts';
import { act, applyChosenTools, mayLeaveMachines, showError } from '../shared/state/actions';
import { isOnClassServer } from '../shared/state/class-server';
import { engineStarted, replacesWorld } from '../shared/state/engine';
import { prepareWorld } from '../shared/state/entry';
import { chooseMode } from '../shared/state/lab-modes';
import { useRunningExam } from '../shared/state/running-exam';
import { useTab } from '../shared/state/saving';
import { latestView } from '../shared/state/session';
import { chooseTools } from '../shared/state/tool-choice';
import { startKeepingKeys } from '../shared/terminals/kept-keys';
import { cameWithoutTarget, rememberPage, seemsNew } from './arrival';
import { enterClassroom, hasJoinedClass, isClassLink } from './classroom/classroom';
import { usePresenting } from './classroom/presenting';
import { switchCluster } from './clusters/actions';
import { closeExtra, isOpen, openExtra, openFaults, showLab, usePanelToFocus } from './dock/panels';
import { showTimeline } from './dock/time-shown';
import { entryState } from './history-entry';
import { navigate, pageOf, usePage } from './pages';
import { workBeingOpened } from './portfolio/being-opened';
import { showEntryReference, useReference } from './reference/state';

/** Whether a link was followed while another tab had the machines. */
let hasPostponedLink = false;

/** Follows the URL that the page was loaded with, and from then on remembers the page for the next visit. */
export async function followFirstAddress(): Promise<void> {
  const { outcome } = await engineStarted();
  const hasUnexpectedWork = seemsNew && cameWithoutTarget && outcome !== 'fresh';
  if (hasUnexpectedWork && usePage.getState().page === 'home') {
    history.replaceState(null, '', location.pathname + location.search);
    usePage.setState({ page: null });
  }
  rememberPage(usePage.getState().page);
  usePage.subscribe(({ page }) => rememberPage(page));
  if (isOnClassServer()) (await import('./classroom/sittings/reserve')).reserveExams();
  await (hasPostponedLink ? followChangedAddress() : followAddress(undefined, true));
}

/**
 * Follows the URL from now on. `hashchange` is queued, and keys can overtake it. So a link into a world is followed on
 * `popstate`, which fires as the URL changes.
 */
export function watchAddress(): void {
  let followedEarly: string | null = null;
  addEventListener('popstate', () => {
    const address = new URLSearchParams(location.hash.slice(1));
    const { lab, cluster, reference = null } = entryState();
    const isSameWork = lab === latestView().labId && usePage.getState().page === null && !isOpen('course');
    // Only what is read beside the lab changes.
    if (isSameWork && reference !== useReference.getState().link) return showEntryReference();
    // An entry without a fragment stands for the lab that it showed.
    const isCovered = lab !== latestView().labId || isOpen('course');
    if (lab && location.hash === '' && isCovered && latestView().labs.some(({ id }) => id === lab))
      address.set('lab', lab);
    if (location.hash === '' && cluster) returnToCluster(cluster);
    followedEarly = address.has('lab') || replacesWorld(address) ? location.href : null;
    if (followedEarly !== null) void followChangedAddress(address);
  });
  addEventListener('hashchange', ({ newURL }) => {
    if (newURL !== followedEarly) void followChangedAddress();
  });
  addEventListener('click', followRepeatedLink);
  usePresenting.subscribe(followPresenting);
}

function returnToCluster(id: string): void {
  const isKept = latestView().clusters.some((cluster) => cluster.id === id);
  if (isKept && useTab.getState() === 'active' && useRunningExam.getState() === null) void switchCluster(id);
}

/** Turns the open chapter into slides, or back into an article. */
function followPresenting(isPresenting: boolean): void {
  const address = new URLSearchParams(location.hash.slice(1));
  if (!isPresenting && address.has('present')) dropFromAddress('present');
  if (address.has('course') && pageOf(location.hash) !== usePage.getState().page) navigate(location.hash);
}

/** Follows a URL fragment that was changed in an open tab. When the page loads, the engine opens `#lab=ID` itself. */
async function followChangedAddress(address = new URLSearchParams(location.hash.slice(1))): Promise<void> {
  const opening = workBeingOpened();
  if (opening && pageOf(location.hash) === null) {
    // The workspace would show the lab from before the file. The course page says that work is being added.
    const { href } = location;
    usePage.setState({ page: 'skills' });
    await opening;
    if (location.href !== href) return;
  }

  usePage.setState({ page: pageOf(location.hash) });
  hasPostponedLink = useTab.getState() !== 'active';
  if (hasPostponedLink) return;

  const lab = address.get('lab');
  if (address.has('tools')) chooseTools(address.get('tools'));
  // The lab that is already open needs no entry, but its terminal may not be on screen yet.
  if (lab) startKeepingKeys();
  // Slides and panels open in the workspace, which a locked exam hides.
  if (latestView().policy.phase === 'locked' && (address.has('course') || address.has('support')))
    await prepareWorld(async () => (await import('./classroom/sittings/ask')).askSitting('closeLab'), 'stored');
  const isOtherLab = lab && lab !== latestView().labId;
  if (!isOtherLab && !replacesWorld(address)) return followAddress(address);
  // The exam's terminals stay connected.
  if (useRunningExam.getState() !== null) return usePage.setState({ page: 'sitting' });
  if (!mayLeaveMachines()) return navigate('');
  await prepareWorld(async () => {
    if (isOtherLab) await act.openLab(lab, address.get('student') ?? undefined);
    await followAddress(address);
  }).catch(showError);
}

/** Opens what the URL fragment names: a panel, a prepared cluster, an imported lab, an LMS session, a lecture or a run. */
async function followAddress(address = new URLSearchParams(location.hash.slice(1)), isPageLoad = false): Promise<void> {
  const lab = address.get('lab');
  if (lab) chooseMode(lab, address.get('mode'));
  if (address.has('tools')) dropFromAddress('tools');
  if (address.has('edition')) await followEdition(address.get('edition'));
  if (isClassLink(address)) enterClassroom();
  if (address.has('lab') || address.has('debrief')) showLab();
  if (address.has('present')) usePresenting.setState(true);
  const cluster = address.get('cluster');
  if (cluster) await (await import('./sandbox/open-cluster')).openCluster(cluster, isPageLoad);
  if (address.has('labzip') || address.has('laburl')) await (await import('./lab/import-lab')).openAddress(address);
  const student = address.get('student');
  if (student) (await import('./classroom/name')).useName.setState({ name: student });
  if (student && address.has('lab')) await (await import('./classroom/learner')).nameLearner(student);
  if (lab && partNamed(latestView().labs, latestView().labId))
    await (await import('./stepped/follow-link')).followPartLink(lab, student);
  if (lab || cluster) await applyChosenTools();
  if (address.has('lms')) await (await import('./classroom/lms-link')).joinLms();
  // Only now, because panels close when the lab or cluster changes.
  if (address.has('course') && usePresenting.getState()) openExtra('course');
  else if (isOpen('course') && !usePresenting.getState()) closeExtra('course');
  for (const name of ['follow', 'support', 'hand-in', 'browser'] as const) if (address.has(name)) openExtra(name);
  showEntryReference();
  if (address.has('faults') || address.has('stress')) openFaults(address.has('stress') ? 'stress' : 'inject');
  // Who arrives by a link begins in the terminal.
  usePanelToFocus.setState({ name: null });
  const lecture = address.get('follow');
  if (lecture)
    await (await import('./classroom/following')).follow(lecture, address.get('copy'), address.get('confirmed'));
  if (address.has('join') || (hasJoinedClass() && !address.has('copy')))
    (await import('./classroom/live/start')).startClass(address.get('join'));
  const run = address.get('run');
  if (!run) return;
  if (address.has('ask') && !(await (await import('./embedding/confirm-run')).confirmRun(run))) return;
  await (await import('./timeline/share')).openSharedRun(run);
  // The timeline tells whether the run was replayed exactly.
  showTimeline();
}

async function followEdition(name: string | null): Promise<void> {
  dropFromAddress('edition');
  const edition = editionNamed(name);
  if (edition) (await import('./course/progress')).recordEdition(edition);
}

/** A link's choice is remembered. Left in the address, it would undo a later choice at each reload. */
function dropFromAddress(choice: 'tools' | 'edition' | 'present'): void {
  const fragment = location.hash.replace(new RegExp(`([#&])${choice}(=[^&]*)?(&|$)`), '$1').replace(/[#&]$/, '');
  history.replaceState(null, '', location.pathname + location.search + fragment);
}

/** A link to the current fragment causes no `hashchange`, although its panel may have been closed or hidden since. */
function followRepeatedLink(event: MouseEvent): void {
  const { target, defaultPrevented, ctrlKey, metaKey, shiftKey } = event;
  const href = target instanceof Element ? target.closest('a')?.getAttribute('href') : null;
  if (!href || href !== location.hash || defaultPrevented || ctrlKey || metaKey || shiftKey) return;
  // The browser's own navigation would have it followed a second time.
  event.preventDefault();
  navigate(href);
}
