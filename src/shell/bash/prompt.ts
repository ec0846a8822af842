import { strftime } from '../../machine/strftime';
import type { Shell } from './shell';

/** Backslash escapes of PS1 and its like; what they give isn't expanded here. */
export function decodePrompt(shell: Shell, text: string): string {
  const home = shell.vars.get('HOME') ?? '';
  const { cwd } = shell.process;
  const time = (format: string) => strftime(format, shell.process.world.epoch + shell.process.world.now);
  const directory = home !== '' && (cwd === home || cwd.startsWith(`${home}/`)) ? `~${cwd.slice(home.length)}` : cwd;
  const replace = (whole: string, code: string): string => {
    switch (code) {
      case 'u':
        return shell.process.credentials.user;
      case 'h':
        return shell.hostname.split('.')[0] ?? '';
      case 'H':
        return shell.hostname;
      case 'w':
        return directory;
      case 'W':
        return directory === '~' || directory === '/' ? directory : directory.slice(directory.lastIndexOf('/') + 1);
      case '$':
        return shell.process.credentials.uid === 0 ? '#' : '$';
      case 'n':
        return '\n';
      case 'r':
        return '\r';
      case 'e':
        return '\x1b';
      case 'a':
        return '\x07';
      case '\\':
        return '\\';
      case '[':
        return '\x01';
      case ']':
        return '\x02';
      case 't':
        return time('%T');
      case 'T':
        return time('%I:%M:%S');
      case 'A':
        return time('%R');
      case '@':
        return time('%I:%M %p');
      case 'd':
        return time('%a %b %d');
      case 's':
        return shell.name.replace(/^-/, '').replace(/^.*\//, '');
      case 'v':
        return '5.1';
      case 'V':
        return '5.1.8';
      case 'j':
        return String(shell.jobs.all.length);
      case 'l':
        return shell.running.tty?.path.replace(/^.*\//, '') ?? '';
      case '!':
        return String(shell.historyBase + shell.history.length);
      case '#':
        return String(shell.history.length + 1);
      default:
        return /^[0-7]{3}$/.test(code) ? String.fromCharCode(Number.parseInt(code, 8)) : whole;
    }
  };
  return text.replace(/\\([0-7]{3}|[\s\S])/g, replace);
}
