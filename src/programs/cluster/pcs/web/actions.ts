import { entryOf } from '../../../../kernel/records';

/** What each button has pcs do, by the words on it. A word in capitals stands for the form's field of that name. */
const ACTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  nodes: {
    Start: 'cluster start NAME',
    Stop: 'cluster stop NAME',
    Standby: 'node standby NAME',
    Unstandby: 'node unstandby NAME',
    Maintenance: 'node maintenance NAME',
    Unmaintenance: 'node unmaintenance NAME',
  },
  resources: {
    Create: 'resource create NAME AGENT OPTIONS',
    Update: 'resource update NAME OPTIONS',
    Enable: 'resource enable NAME',
    Disable: 'resource disable NAME',
    Manage: 'resource manage NAME',
    Unmanage: 'resource unmanage NAME',
    Move: 'resource move NAME NODE',
    Cleanup: 'resource cleanup NAME',
    Refresh: 'resource refresh NAME',
    Delete: 'resource delete NAME',
  },
  'fence-devices': {
    Create: 'stonith create NAME AGENT OPTIONS',
    Update: 'stonith update NAME OPTIONS',
    Enable: 'stonith enable NAME',
    Disable: 'stonith disable NAME',
    Cleanup: 'stonith cleanup NAME',
    Delete: 'stonith delete NAME',
  },
  constraints: { Delete: 'constraint delete NAME' },
  properties: { Set: 'property set OPTIONS' },
};

export const SECTIONS = Object.keys(ACTIONS);

export const offers = (section: string, action: string): boolean =>
  Object.hasOwn(entryOf(ACTIONS, section) ?? {}, action);

/** The command that a form asks for; null: no button does that. */
export function commandOf(section: string, form: URLSearchParams): string[] | null {
  const action = form.get('action') ?? '';
  if (!offers(section, action) || form.get('name')?.trim().startsWith('-')) return null;
  return `pcs ${entryOf(entryOf(ACTIONS, section), action)}`.split(' ').flatMap((word) => {
    if (word === word.toLowerCase()) return word;
    const value = form.get(word.toLowerCase())?.trim() ?? '';
    if (word !== 'OPTIONS') return value;
    return (value.match(/(?:"[^"]*"|\S)+/g) ?? []).map((option) => option.replaceAll('"', ''));
  });
}
