import { readFileIfThere } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { failWith } from '../../kit/errors';
import { storeFile } from '../../kit/store-file';
import { verbTable } from '../../kit/verbs';
import { print, type RunTool, tool } from './tool';

function localeStatus({ machine }: Process): string {
  const locale = readFileIfThere(machine, '/etc/locale.conf')?.trim() ?? '';
  const keymap = /^KEYMAP="?([^"\n]*)"?/m.exec(readFileIfThere(machine, '/etc/vconsole.conf') ?? '')?.[1];
  return `System Locale: ${locale === '' ? '(unset)' : locale.replaceAll('"', '')}\n    VC Keymap: ${keymap ?? '(unset)'}\n   X11 Layout: ${keymap ?? '(unset)'}\n`;
}

const KEYMAPS = 'br-abnt2 de de-latin1 es fr it jp106 kr pt ru se-latin1 uk us'.split(' ');
/** Languages whose texts the base system has. */
const LOCALES = ['C.UTF-8', 'en_AU.UTF-8', 'en_CA.UTF-8', 'en_GB.UTF-8', 'en_US.UTF-8', 'ko_KR.UTF-8'];

const localeVerb =
  (change: (process: Process, values: readonly string[]) => string | null): RunTool =>
  async (process, _given, values) => {
    const refused = process.credentials.uid === 0 ? change(process, values) : 'Interactive authentication required.';
    if (refused === null) return 0;
    return failWith(process, `Failed to issue method call: ${refused}`);
  };

const setLocale = localeVerb((process, values) => {
  const settings = values.map((value) => (value.includes('=') ? value : `LANG=${value}`));
  for (const setting of settings) {
    const [name = '', locale = ''] = setting.split('=');
    if (!/^(LANG|LANGUAGE|LC_[A-Z]+)$/.test(name)) return 'Invalid Locale data.';
    if (!LOCALES.includes(locale.replace(/utf8$/i, 'UTF-8'))) return `Locale ${locale} not installed, refusing.`;
  }
  storeFile(process, '/etc/locale.conf', `${settings.join('\n')}\n`);
  return null;
});

const setKeymap = localeVerb((process, [map = '']) => {
  if (!KEYMAPS.includes(map)) return `Keymap ${map} is not installed.`;
  storeFile(process, '/etc/vconsole.conf', `KEYMAP="${map}"\n`);
  return null;
});

export const localeVerbs = verbTable<RunTool>({
  'status  Show the language and the keyboard': print(localeStatus),
  'set-locale LOCALE...  Set the language': setLocale,
  'list-locales  Show the languages that can be set': print(() => LOCALES.map((name) => `${name}\n`).join('')),
  'set-keymap MAP [MAP]  Set the keyboard': setKeymap,
  'list-keymaps  Show the keyboards that can be set': print(() => KEYMAPS.map((name) => `${name}\n`).join('')),
});

export const localectl = tool('Shows or chooses the language of messages and the layout of the keys.', localeVerbs);
