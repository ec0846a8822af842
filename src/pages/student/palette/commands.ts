import type { PublicView } from '../../../engine/view';
import { LANGUAGES, type Language } from '../../../text/translated';
import { en, type Messages } from '../../messages/en';
import { ko } from '../../messages/ko';
import { languageMessages } from '../../shared/language-messages';
import { act } from '../../shared/state/actions';
import { confirmReset } from '../../shared/state/confirmation';
import { useRunningExam } from '../../shared/state/running-exam';
import { useSettings } from '../../shared/state/settings';
import { exportWorld, importWorld } from '../backup/world-files';
import { switchCluster } from '../clusters/actions';
import { clusterMessages } from '../clusters/messages';
import { machineNames } from '../dock/machine-order';
import { openTimeline } from '../dock/panels';
import { resetLayout } from '../dock/reset-layout';
import { terminalCommands } from '../dock/terminals/commands';
import { orderMessages } from '../topology/orders/messages';
import { toggleDetails } from '../topology/stage-level';
import { DESTINATIONS } from './destinations';
import { faultItems } from './faults';
import type { SearchItem } from './search';
import { KEYWORDS } from './search-messages';

interface Command extends Omit<SearchItem, 'title' | 'group'> {
  readonly label: string;
  readonly group: string;
}

const inGroup = (group: string, commands: readonly Omit<Command, 'group'>[]): Command[] =>
  commands.map((command) => ({ ...command, group }));

function workspaceCommands(t: Messages, language: Language, view: PublicView): Command[] {
  const machines = machineNames(view).map((name, index) => ({
    label: t.palette.goTo(name),
    keys: index < 10 ? `Alt+${index}` : undefined,
    run: () => act.showTerminal(name),
  }));
  const resources = Object.keys(view.resources).map((id) => ({
    label: t.palette.explain(id),
    run: () => act.explain(id),
  }));
  const clock = [
    { label: t.clock.controls, run: openTimeline },
    { label: t.clock.pause, keys: 'Alt+P', run: act.togglePause },
    { label: t.clock.step, keys: 'Alt+.', run: act.step },
    ...([1, 10, 60] as const).map((speed) => ({
      label: `${t.clock.speed}: ${t.clock.times(speed)}`,
      run: () => act.speed(speed),
    })),
  ];
  const powerOn = Object.values(view.machines)
    .filter((machine) => machine.power === 'off')
    .map(({ name }) => ({ label: `${name}: ${t.power.on}`, run: () => act.power(name, 'on') }));
  const faults = faultItems(view, t).map(({ label, note, run }) => ({
    label: note ? `${label} (${note})` : label,
    run,
  }));
  const customers = view.canStartCustomers
    ? [{ label: orderMessages[language].start, run: () => void act.customers(true) }]
    : [];
  return [
    ...inGroup(t.landmarks.terminals, [...machines, ...terminalCommands(language)]),
    ...inGroup(t.resource.title, resources),
    ...inGroup(t.topology.title, [{ label: t.keys.details, keys: 'Alt+I', run: toggleDetails }, ...customers]),
    ...inGroup(t.clock.title, clock),
    ...inGroup(t.faults.menu, view.locked.includes('faults') ? [] : [...powerOn, ...faults]),
    ...inGroup(t.app.more, [
      { label: t.undo.action, keys: 'Ctrl+Shift+Z', run: act.undo },
      { label: t.undo.redo, keys: 'Ctrl+Shift+Y', run: act.redo },
      { label: t.undo.reset, run: confirmReset },
      { label: t.dock.reset, run: resetLayout },
      { label: t.settings.export, run: () => void exportWorld() },
      { label: t.settings.import, run: importWorld },
    ]),
  ];
}

function clusterCommands({ clusters, cluster: open }: PublicView, language: Language): Command[] {
  if (useRunningExam.getState() !== null) return [];

  const others = clusters.filter(({ id }) => id !== open?.id);
  return inGroup(
    clusterMessages[language].mine,
    others.map(({ id, name }) => ({ label: name[language], run: () => void switchCluster(id) })),
  );
}

function generalCommands(t: Messages, language: Language, openKeys: () => void): Command[] {
  const { set } = useSettings.getState();
  return [
    ...inGroup(
      t.palette.destinations,
      DESTINATIONS.map(({ title, keywords, run }) => ({ label: title[language], keywords, run })),
    ),
    ...inGroup(t.app.more, [
      { label: t.keys.help, keywords: KEYWORDS.help, keys: '?', run: openKeys },
      ...LANGUAGES.map((each) => ({
        label: languageMessages[each].name,
        keywords: KEYWORDS.language[each],
        run: () => set({ language: each }),
      })),
      ...(['light', 'dark', 'system'] as const).map((theme) => ({
        label: `${t.settings.theme}: ${t.settings[theme]}`,
        run: () => set({ theme }),
      })),
    ]),
  ];
}

/** The page's own actions, named in both languages. `view` is null outside the workspace. */
export function actionItems(view: PublicView | null, openKeys: () => void): SearchItem[] {
  const commandsIn = (t: Messages, language: Language) => [
    ...generalCommands(t, language, openKeys),
    ...(view ? [...workspaceCommands(t, language, view), ...clusterCommands(view, language)] : []),
  ];
  const korean = commandsIn(ko, 'ko');
  return commandsIn(en, 'en').map((command, index) => {
    const inKorean = korean[index] ?? command;
    return {
      title: { ko: inKorean.label, en: command.label },
      group: { ko: inKorean.group, en: command.group },
      keywords: command.keywords,
      keys: command.keys,
      run: command.run,
    };
  });
}
