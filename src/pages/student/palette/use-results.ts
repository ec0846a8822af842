import { useEffect, useMemo, useState } from 'react';
import { manualLink, translationOf } from '../../shared/manual/address';
import { act, showError } from '../../shared/state/actions';
import { useRunningExam } from '../../shared/state/running-exam';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { machineNames } from '../dock/machine-order';
import { isOpen } from '../dock/panels';
import { navigate, showWorkspace, usePage } from '../pages';
import { actionItems } from './commands';
import { type SearchItem, search } from './search';
import { searchText } from './text-search';

const RESULTS_MAX = 50;
/** Hundreds of shell commands share a word such as "resource", and must not bury the rest. */
const SHELL_COMMANDS_MAX = 6;
/** A half-typed word shouldn't download every chapter. */
const PAUSE_MS = 600;

interface Index {
  readonly items: readonly SearchItem[];
  readonly commands: readonly SearchItem[];
  readonly slidesFor: (query: string) => SearchItem[];
}

function typeCommand(command: string): void {
  const { activeMachine, view } = useSession.getState();
  showWorkspace();
  act.type(
    Object.hasOwn(view.machines, activeMachine) ? activeMachine : (machineNames(view)[0] ?? activeMachine),
    command,
  );
}

/** While a lab is being worked on, chapters and terms are only looked up. */
function follow(link: string): void {
  const isInLab = usePage.getState().page === null && useSession.getState().view.lab !== null && !isOpen('course');
  if (isInLab && /^#course=(?!errata)/.test(link)) act.lookUp(link);
  else navigate(link);
}

const openManual = (page: string) =>
  navigate(manualLink({ path: translationOf(page, useSettings.getState().language) }));

/** Undefined until the texts have been searched for this query. */
function useTextResults(query: string, index: Index | null): SearchItem[] | undefined {
  const [last, setLast] = useState<{ query: string; items: SearchItem[] }>();

  useEffect(() => {
    if (!index) return;

    let isCurrent = true;
    const timer = setTimeout(async () => {
      let items: SearchItem[] = [];
      try {
        items = await searchText(index.items, query);
      } catch (error) {
        showError(error);
      }
      if (isCurrent) setLast({ query, items });
    }, PAUSE_MS);

    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [query, index]);

  return last?.query === query ? last.items : undefined;
}

/** The results for a query. The index of the course is a large download, so actions are found before it arrives. */
export function useResults(query: string, openKeys: () => void): { results: SearchItem[]; isComplete: boolean } {
  const labs = useSession(({ view }) => view.labs);
  const [actions] = useState(() =>
    actionItems(usePage.getState().page === null ? useSession.getState().view : null, openKeys),
  );
  const [loaded, setIndex] = useState<Index | null>(null);
  // The index quotes chapters and the labs' commands.
  const isInExam = useRunningExam() !== null;
  const index = isInExam ? null : loaded;
  useEffect(() => {
    Promise.all([import('./content-index'), import('./guide-items'), import('./slide-items')]).then(
      ([{ contentItems, commandItems }, { guideItems }, { slideItems }]) =>
        setIndex({
          items: [...actions, ...contentItems(labs, follow), ...guideItems(openManual)],
          commands: commandItems(typeCommand),
          slidesFor: (text) => slideItems(text, labs, follow),
        }),
      showError,
    );
  }, [actions, labs]);
  const results = useMemo(() => {
    if (index === null || query.trim() === '') return search(actions, query);
    const commands = search(index.commands, query).slice(0, SHELL_COMMANDS_MAX);
    return [...index.slidesFor(query), ...search([...index.items, ...commands], query)];
  }, [actions, index, query]);

  const hasNoMatch = index !== null && results.length === 0;
  const inTexts = useTextResults(query, hasNoMatch ? index : null);
  if (hasNoMatch) return { results: inTexts ?? [], isComplete: inTexts !== undefined };

  return { results: results.slice(0, RESULTS_MAX), isComplete: isInExam || index !== null };
}
