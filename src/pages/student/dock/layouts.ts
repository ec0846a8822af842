import type { IJsonModel } from 'flexlayout-react';
import type { Preset } from '../../shared/state/settings';
import { READING_WIDTH, type Screen, terminalWidth } from './screen';
import {
  COURSE_MACHINES,
  layoutOf,
  type PanelKind,
  type Parts,
  panelTab,
  split,
  TIMELINE,
  TOPOLOGY,
  tabSet,
  terminalSet,
  terminalTab,
} from './tabs';

/** The presets other than the default. They are fitted to the screen once, and from then on stay as the user leaves them. */
type FixedPreset = Exclude<Preset, 'student'>;

/** The id of the topology's tab set in the preset `stage`. */
export const STAGE = 'stage';
/** That preset's share of the width for the lab, in percent. */
const LAB_SHARE = 28;

const panels = (weight: number, ...kinds: PanelKind[]) => tabSet(weight, kinds.map(panelTab));

const terminals = (weight: number, machines = COURSE_MACHINES, id?: string) =>
  terminalSet(weight, machines.map(terminalTab), id);

const COLUMNS: Record<FixedPreset, (screen: Screen) => Parts> = {
  stage(screen) {
    const terminal = Math.max(60, (100 * terminalWidth(screen)) / ((1 - LAB_SHARE / 100) * screen.width) + 1);
    const hasRoomBeside = terminal <= 70;
    const stage = hasRoomBeside ? panels(60, TOPOLOGY) : panels(60, TOPOLOGY, TIMELINE);
    const below = hasRoomBeside ? split(40, [terminals(terminal), panels(100 - terminal, TIMELINE)]) : terminals(40);
    return [panels(LAB_SHARE, 'lab'), split(100 - LAB_SHARE, [{ ...stage, id: STAGE }, below])];
  },
  reading(screen) {
    const affordable = Math.min(READING_WIDTH, screen.width - terminalWidth(screen));
    const text = Math.max(40, (100 * affordable) / screen.width);
    return [panels(text, 'lab'), split(100 - text, [panels(55, TOPOLOGY, TIMELINE), terminals(45)])];
  },
  'two-terminals'(screen) {
    const pair = [terminals(37, ['node1', 'node2', 'node3'], 'terminals-left'), terminals(37, ['node4', 'host'])];
    const side = (weight: number) => panels(weight, 'lab', TOPOLOGY, TIMELINE);
    return 0.365 * screen.width >= terminalWidth(screen) ? [side(26), ...pair] : [side(40), split(60, pair)];
  },
  'picture-first': () => [panels(56, TOPOLOGY, TIMELINE), split(44, [terminals(62), panels(38, 'lab')])],
  timeline: () => [
    split(60, [terminals(58), panels(42, TIMELINE)]),
    split(40, [panels(55, TOPOLOGY), panels(45, 'lab')]),
  ],
};

export const presetLayout = (name: FixedPreset, screen: Screen): IJsonModel => layoutOf(COLUMNS[name](screen));
