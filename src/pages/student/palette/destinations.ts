import { inBoth, type Translated } from '../../../text/translated';
import { PRESENTER_MODE } from '../classroom/presenter-messages';
import { togglePresenting } from '../classroom/toggle-presenting';
import { EXTRAS, type ExtraName } from '../dock/extras';
import { openExtra, openFaults } from '../dock/panels';
import { navigate, PAGES, showWorkspace } from '../pages';
import { PAGE_KEYWORDS, searchMessages } from './search-messages';

interface Destination {
  readonly title: Translated;
  readonly keywords?: readonly string[];
  readonly run: () => void;
}

const titleOf = (name: keyof typeof searchMessages.en.destinations) =>
  inBoth((language) => searchMessages[language].destinations[name]);

const inWorkspace = (run: () => void) => () => {
  showWorkspace();
  run();
};

type SearchedPage = keyof typeof PAGE_KEYWORDS;

const page = (name: SearchedPage): Destination => ({
  title: PAGES[name].title,
  keywords: PAGE_KEYWORDS[name],
  run: () => navigate(`#${name}`),
});

const panel = (name: ExtraName): Destination => ({
  title: EXTRAS[name].title,
  run: inWorkspace(() => openExtra(name)),
});

/** The pages and optional panels, for the search. It finds the class features whether or not they are offered. */
export const DESTINATIONS: readonly Destination[] = [
  ...(Object.keys(PAGE_KEYWORDS) as SearchedPage[]).map(page),
  { title: titleOf('work'), run: () => navigate('#skills') },
  ...(['browser', 'support'] as const).map(panel),
  { title: EXTRAS.faults.title, run: inWorkspace(() => openFaults('inject')) },
  { title: titleOf('stress'), run: inWorkspace(() => openFaults('stress')) },
  ...(['hand-in', 'follow'] as const).map(panel),
  { title: PAGES.instructors.title, run: () => navigate('#instructors') },
  { title: titleOf('classDrills'), run: () => navigate('#drill&class') },
  { title: PRESENTER_MODE, run: togglePresenting },
  // The single-file build has no other pages to link to.
  ...(location.protocol === 'file:'
    ? []
    : [
        { title: titleOf('studio'), run: () => void open('studio.html') },
        {
          title: titleOf('class'),
          run: () => void open('class.html'),
        },
      ]),
];
