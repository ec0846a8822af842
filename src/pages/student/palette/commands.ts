import type { Messages } from '../../messages/en';
import { act } from '../../shared/state/actions';
import { confirmReset } from '../../shared/state/confirmation';
import { type Session, useSession } from '../../shared/state/session';
import { type Preset, useSettings } from '../../shared/state/settings';
import { exportWorld, importWorld } from '../../shared/state/world-files';
import { OPEN_MENU_TITLE, openMenuItems } from '../bar/open-menu';
import { choosePreset, resetLayout } from '../dock/presets';
import { faultItems } from './faults';

export interface Command {
  readonly label: string;
  readonly group: string;
  readonly keys?: string;
  readonly run: () => void;
}

const PRESETS: readonly Preset[] = ['student', 'two-terminals', 'picture-first', 'timeline'];

function allCommands(t: Messages, session: Session): Command[] {
  const { language, set } = useSettings.getState();
  const { view } = session;
  const machines = Object.keys(view.machines).map((name, index) => ({
    label: t.palette.goTo(name),
    group: t.landmarks.terminals,
    keys: index < 10 ? `Alt+${index}` : undefined,
    run: () => act.showTerminal(name),
  }));
  const clock = [
    { label: t.clock.pause, keys: 'Alt+P', run: act.togglePause },
    { label: t.clock.step, keys: 'Alt+.', run: act.step },
    ...([1, 10, 60] as const).map((speed) => ({
      label: `${t.clock.speed}: ${t.clock.times(speed)}`,
      run: () => act.speed(speed),
    })),
    { label: t.undo.action, keys: 'Ctrl+Shift+Z', run: act.undo },
    { label: t.undo.reset, run: confirmReset },
  ].map((command) => ({ ...command, group: t.clock.title }));
  const labs = view.labs.map((lab) => ({
    label: t.palette.openLab(lab.title[language]),
    group: t.lab.title,
    run: () => act.openLab(lab.id),
  }));
  const faults = faultItems(view, t).map((item) => ({
    label: item.note ? `${item.label} (${item.note})` : item.label,
    group: t.faults.menu,
    run: item.run,
  }));
  const resources = Object.keys(view.resources).map((id) => ({
    label: t.palette.explain(id),
    group: t.resource.title,
    run: () => act.explain(id),
  }));
  const power = Object.values(view.machines)
    .filter((machine) => machine.power === 'off')
    .map(({ name }) => ({
      label: `${name}: ${t.power.on}`,
      group: t.power.on,
      run: () => act.power(name, 'on'),
    }));
  const layout = [
    ...PRESETS.map((preset) => ({ label: t.layout[preset], run: () => choosePreset(preset) })),
    { label: t.layout.reset, run: resetLayout },
  ].map((command) => ({ ...command, group: t.layout.menu }));
  const settings = [
    { label: '한국어', run: () => set({ language: 'ko' }) },
    { label: 'English', run: () => set({ language: 'en' }) },
    { label: `${t.settings.theme}: ${t.settings.light}`, run: () => set({ theme: 'light' }) },
    { label: `${t.settings.theme}: ${t.settings.dark}`, run: () => set({ theme: 'dark' }) },
    { label: `${t.settings.theme}: ${t.settings.system}`, run: () => set({ theme: 'system' }) },
    { label: t.settings.export, run: () => void exportWorld() },
    { label: t.settings.import, run: importWorld },
  ].map((command) => ({ ...command, group: t.app.more }));
  const places = openMenuItems(language).map(({ label, run }) => ({
    label,
    run,
    group: OPEN_MENU_TITLE[language],
  }));
  const mayInject = !view.locked.includes('faults');
  return [
    ...machines,
    ...resources,
    ...(mayInject ? power : []),
    ...clock,
    ...places,
    ...labs,
    ...(mayInject ? faults : []),
    ...layout,
    ...settings,
  ];
}

/** Returns the commands that contain every word of the query. Those that start with its first word come first. */
export function findCommands(commands: readonly Command[], query: string): Command[] {
  const parts = query.toLowerCase().split(/\s+/).filter(Boolean);
  const text = (command: Command) => `${command.label} ${command.group}`.toLowerCase();
  const found = commands.filter((command) => parts.every((part) => text(command).includes(part)));
  const first = parts[0];
  if (first === undefined) return found;
  return found.sort((a, b) => Number(text(b).startsWith(first)) - Number(text(a).startsWith(first)));
}

export const currentCommands = (t: Messages): Command[] => allCommands(t, useSession.getState());
